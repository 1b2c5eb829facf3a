package dev.longhaul.results.report.distance;

import dev.longhaul.results.measure.Disturbance;
import dev.longhaul.results.measure.LinkTrouble;
import dev.longhaul.results.measure.Proportion;
import dev.longhaul.results.measure.SimulatedCells;
import dev.longhaul.results.record.SimulatedCell;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * What one system did at one round trip while the links of its leader were bad now and then.
 *
 * @param roundTrip between any two regions, ms
 * @param minutes by how bad they were: of all minutes those in which an election began
 */
@API(status = API.Status.INTERNAL)
public record BadLinks(double roundTrip, SortedMap<LinkTrouble, Proportion> minutes) {
    public BadLinks {
        minutes = Collections.unmodifiableSortedMap(new TreeMap<>(minutes));
    }

    public static BadLinks of(SimulatedCell cell, double roundTrip) {
        SortedMap<LinkTrouble, Proportion> minutes = new TreeMap<>();
        for (Disturbance disturbance : SimulatedCells.disturbances(cell)) {
            LinkTrouble.of(disturbance.fault()).ifPresent(bad -> minutes.put(bad, disturbance.elected()));
        }
        return new BadLinks(roundTrip, minutes);
    }
}
