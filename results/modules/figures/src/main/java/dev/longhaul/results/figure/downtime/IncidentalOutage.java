package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.record.TrialRecord;

/** The longest wait of the clients of a trial that measures something other than downtime. */
public record IncidentalOutage(TrialRecord trial, Wait length) {}
