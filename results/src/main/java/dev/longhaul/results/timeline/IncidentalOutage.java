package dev.longhaul.results.timeline;

import dev.longhaul.results.record.TrialRecord;
import org.apiguardian.api.API;

/** The longest wait of the clients of a trial that measures something other than downtime. */
@API(status = API.Status.INTERNAL)
public record IncidentalOutage(TrialRecord trial, Wait length) {}
