package dev.longhaul.regions;

import java.util.List;

/** Finds the sites that a deployment gives by name, or by their position from 1. */
public record Positions(List<String> sites) {
    /**
     * Returns the site of each entry. A deployment does not know what the sites are called, so a number is a position
     * even if a site has it as its name, unless only the names fit the whole list.
     *
     * @throws IllegalArgumentException if an entry is neither
     */
    List<String> resolve(List<String> entries, String topology) {
        if (sites.containsAll(entries) && !entries.stream().allMatch(this::isPosition)) {
            return entries;
        }
        return entries.stream().map(entry -> site(entry, topology)).toList();
    }

    /** Returns whether a list fits both the names and the positions, with different results. */
    public boolean isAmbiguous(List<String> entries) {
        return sites.containsAll(entries) && !resolve(entries, "").equals(entries);
    }

    private boolean isPosition(String entry) {
        return entry.matches("[1-9]\\d{0,2}") && Integer.parseInt(entry) <= sites.size();
    }

    private String site(String entry, String topology) {
        if (isPosition(entry)) {
            return sites.get(Integer.parseInt(entry) - 1);
        }
        if (!sites.contains(entry)) {
            throw new IllegalArgumentException("in region " + entry + ", but topology " + topology
                    + " has no such region. Use " + String.join(", ", sites) + ", or a region number from 1 to "
                    + sites.size());
        }
        return entry;
    }
}
