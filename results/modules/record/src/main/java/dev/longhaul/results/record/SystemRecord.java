package dev.longhaul.results.record;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.longhaul.results.record.cure.CureRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A system that stood in the nodes' place in a run.
 *
 * @param name as cells have it
 * @param title for people
 * @param version of the product
 * @param licence of the product
 * @param image the {@code images}, for people
 * @param links what stood between its nodes, for example "longhaul-links 0.1.0"
 * @param shipped its timeouts when nobody sets any
 * @param alone whether a node leads by its own word, however few others know of it
 * @param timer how its followers wait for a leader; {@link FollowerTimer#RESET} where a run does not say it
 * @param settings what sets the timeouts that it had in the run, in its own words, by {@link Timeouts#label()}; older runs have none for those that it is shipped with
 * @param leaderless whether none of its nodes ever leads, so that faults hit one after the other and clients alone tell whether it serves
 * @param descriptor the file that describes the system; recorded only in runs that set sysctls
 * @param sysctls what was set, such as {@code tcp_retries2}; {@code TYPE:NAME} unless all process types had the same value
 * @param kernel what was read in a node's network namespace: {@code version}, {@code congestion_control} and sysctls
 * @param services the service name of node 0, 1, ... if the system is a Compose project; otherwise empty
 * @param fill the data that its clusters were loaded with; empty if they started empty
 * @param category the job that the system does, such as "secrets manager"; empty if unknown
 * @param trialSettings the properties that all of its trials share, such as the client rate; only in merged runs
 * @param routing how its clients chose a node; empty for the built-in Raft node, and in older runs
 * @param clients the further terms of those clients; empty where {@code routing} is, and in older runs
 * @param companions the processes beside its nodes, in each topology; empty in older runs
 * @param roles what its faults had to hit; empty for built-in nodes and existing clusters, and in older runs
 * @param linkFaults whether its required faults include cuts of links; false in older runs
 * @param followerLinks whether those include links that do not end at the leader's site; false in older runs
 * @param disabled the features that its descriptor is known to lack; empty in older runs
 * @param images those of its nodes and supporting processes; none unless Longhaul started containers
 * @param productSettings those of each configuration, by {@link Timeouts#label()}; empty in older runs
 * @param cures what a report can propose to change; nothing in older runs
 */
public record SystemRecord(String name, String title, String version, String licence, String image, String links,
        Timeouts shipped, boolean alone, FollowerTimer timer, Map<String, String> settings, boolean leaderless,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String descriptor,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> sysctls,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> kernel,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> services, Optional<FillRecord> fill,
        String category, @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> trialSettings,
        Optional<Routing> routing, Optional<Clients> clients,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<CompanionRecord> companions,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RoleRecord> roles,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean linkFaults,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean followerLinks,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Feature> disabled, List<ImageRecord> images,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<Setting>> productSettings,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<CureRecord> cures) {
    /** The category of the built-in Raft and Paxos nodes. */
    public static final String BUILT_IN_CATEGORY = "key-value store";

    /**
     * The terms of the workload, the probes and applications, in every trial.
     *
     * @param detours whether clients try every node, and allow forwarding, while their first choice fails
     * @param logsIn whether the system's file has a login for the workload. Otherwise, a write replaces each.
     * @param loginShare the share of logins among the workload's requests
     */
    public record Clients(boolean detours, boolean logsIn, double loginShare) {}

    /** What production clusters usually have, and a test may lack. */
    public enum Feature {
        /** Between clients and nodes. */
        TLS,
        AUDIT_DEVICES
    }

    /**
     * A setting that was chosen for a configuration, or that differs from the vendor's default.
     *
     * @param process the program that takes it, such as "postgresql"
     * @param vendorDefault empty if unknown
     * @param reason why a descriptor, a deployment or a study sets it; may be empty
     */
    public record Setting(String process, String name, String value, String vendorDefault, String reason,
            Source source) {
        /** Where a value comes from. */
        public enum Source {
            /** A descriptor or a deployment. */
            SHIPPED,
            /** The same, for a value that only serves Longhaul's measurements. */
            TESTBED,
            /** The user's own configuration file. */
            CONFIG,
            /** A candidate's {@code settings}. */
            STUDY,
            /** {@code timeouts} or {@code -Dtimeouts}. */
            TIMEOUTS
        }

        /** Returns its key under {@code settings}. */
        public String key() {
            return process + "." + name;
        }

        /** Returns whether the value is known to be the vendor's default. */
        @JsonIgnore
        public boolean isDefault() {
            return value.equals(vendorDefault);
        }
    }

    public SystemRecord {
        productSettings = Collections.unmodifiableSortedMap(new TreeMap<>(productSettings));
        disabled = List.copyOf(disabled);
        images = List.copyOf(images);
        settings = Map.copyOf(settings);
        sysctls = Collections.unmodifiableSortedMap(new TreeMap<>(sysctls));
        kernel = Collections.unmodifiableSortedMap(new TreeMap<>(kernel));
        services = List.copyOf(services);
        companions = List.copyOf(companions);
        roles = List.copyOf(roles);
        trialSettings = Collections.unmodifiableSortedMap(new TreeMap<>(trialSettings));
    }

    /** Creates the record of a system without sysctls, as older releases did. See {@link #withImages}. */
    public SystemRecord(String name, String title, String version, String licence, String image, String links,
            Timeouts shipped, boolean alone, FollowerTimer timer, Map<String, String> settings, boolean leaderless) {
        this(name, title, version, licence, image, links, shipped, alone, timer, settings, leaderless, "", Map.of(),
                Map.of(), List.of(), Optional.empty(), "", Map.of(), Optional.empty(), Optional.empty(), List.of(),
                List.of(), false,
                false, List.of(), OlderSystems.images(image), Map.of(), Optional.empty());
    }

    /** One that has leaders. */
    public SystemRecord(String name, String title, String version, String licence, String image, String links,
            Timeouts shipped, boolean alone, FollowerTimer timer) {
        this(name, title, version, licence, image, links, shipped, alone, timer, Map.of(), false);
    }

    /** Returns whether all of its clients took detours, and not only the probes of a cut link. */
    public boolean takesDetours() {
        return clients.isPresent() && clients.get().detours();
    }

    /** Returns this record with the images of its containers. */
    public SystemRecord withImages(List<ImageRecord> used) {
        String text = used.stream().map(ImageRecord::text).collect(Collectors.joining(", "));
        return new SystemRecord(name, title, version, licence, text, links, shipped, alone, timer, settings, leaderless,
                descriptor, sysctls, kernel, services, fill, category, trialSettings, routing, clients, companions,
                roles,
                linkFaults, followerLinks, disabled, used, productSettings, cures);
    }

    /** Returns this record with the given descriptor file and sysctls. */
    public SystemRecord withSysctls(String file, Map<String, String> chosen) {
        return new SystemRecord(name, title, version, licence, image, links, shipped, alone, timer, settings,
                leaderless, file, chosen, kernel, services, fill, category, trialSettings, routing, clients, companions,
                roles,
                linkFaults, followerLinks, disabled, images, productSettings, cures);
    }

    /** Returns this record with the values that were read from the kernel. */
    public SystemRecord withKernel(Map<String, String> read) {
        return new SystemRecord(name, title, version, licence, image, links, shipped, alone, timer, settings,
                leaderless, descriptor, sysctls, read, services, fill, category, trialSettings, routing, clients,
                companions,
                roles, linkFaults, followerLinks, disabled, images, productSettings, cures);
    }

    /** Returns this record as that of a Compose project whose node {@code i} is the service {@code names.get(i)}. */
    public SystemRecord withServices(List<String> names) {
        return new SystemRecord(name, title, version, licence, image, links, shipped, alone, timer, settings,
                leaderless, descriptor, sysctls, kernel, names, fill, category, trialSettings, routing, clients,
                companions,
                roles, linkFaults, followerLinks, disabled, images, productSettings, cures);
    }

    /** Returns the record of this system with a fill, under the name that the fill gives it. */
    public SystemRecord withFill(FillRecord data) {
        return new SystemRecord(data.variant(), title + ", filled with " + data.label(), version, licence, image, links,
                shipped, alone, timer, settings, leaderless, descriptor, sysctls, kernel, services, Optional.of(data),
                category, trialSettings, routing, clients, companions, roles, linkFaults, followerLinks, disabled,
                images,
                productSettings, cures);
    }

    /** Returns this record with the given category. */
    public SystemRecord withCategory(String job) {
        return new SystemRecord(name, title, version, licence, image, links, shipped, alone, timer, settings,
                leaderless, descriptor, sysctls, kernel, services, fill, job, trialSettings, routing, clients,
                companions, roles,
                linkFaults, followerLinks, disabled, images, productSettings, cures);
    }

    /** Returns this record as a merged run has it: with the settings of its trials, and the name that they give it. */
    public SystemRecord withTrialSettings(String variant, Map<String, String> shared) {
        return new SystemRecord(variant, title, version, licence, image, links, shipped, alone, timer, settings,
                leaderless, descriptor, sysctls, kernel, services, fill, category, shared, routing, clients, companions,
                roles,
                linkFaults, followerLinks, disabled, images, productSettings, cures);
    }

    /** Returns this record with the routing and the terms of its clients. */
    public SystemRecord withRouting(Routing used, Clients terms) {
        return new SystemRecord(name, title, version, licence, image, links, shipped, alone, timer, settings,
                leaderless, descriptor, sysctls, kernel, services, fill, category, trialSettings, Optional.of(used),
                Optional.of(terms),
                companions, roles, linkFaults, followerLinks, disabled, images, productSettings, cures);
    }

    /** Returns this record with the roles of its processes. */
    public SystemRecord withRoles(List<RoleRecord> found) {
        return new SystemRecord(name, title, version, licence, image, links, shipped, alone, timer, settings,
                leaderless, descriptor, sysctls, kernel, services, fill, category, trialSettings, routing, clients,
                companions,
                found, linkFaults, followerLinks, disabled, images, productSettings, cures);
    }

    /** Returns this record with the processes beside its nodes. */
    public SystemRecord withCompanions(List<CompanionRecord> placed) {
        return new SystemRecord(name, title, version, licence, image, links, shipped, alone, timer, settings,
                leaderless, descriptor, sysctls, kernel, services, fill, category, trialSettings, routing, clients,
                placed,
                roles, linkFaults, followerLinks, disabled, images, productSettings, cures);
    }

    /** Returns this record as that of a system whose required faults include cuts of links. */
    public SystemRecord withLinkFaults() {
        return new SystemRecord(name, title, version, licence, image, links, shipped, alone, timer, settings,
                leaderless, descriptor, sysctls, kernel, services, fill, category, trialSettings, routing, clients,
                companions,
                roles, true, true, disabled, images, productSettings, cures);
    }

    /** Returns this record with the features that were off. */
    public SystemRecord withDisabled(List<Feature> off) {
        return new SystemRecord(name, title, version, licence, image, links, shipped, alone, timer, settings,
                leaderless, descriptor, sysctls, kernel, services, fill, category, trialSettings, routing, clients,
                companions,
                roles, linkFaults, followerLinks, off, images, productSettings, cures);
    }

    /** Returns this record with the settings of its configurations. */
    public SystemRecord withProductSettings(Map<String, List<Setting>> byTimeouts) {
        return new SystemRecord(name, title, version, licence, image, links, shipped, alone, timer, settings,
                leaderless, descriptor, sysctls, kernel, services, fill, category, trialSettings, routing, clients,
                companions,
                roles, linkFaults, followerLinks, disabled, images, byTimeouts, cures);
    }

    /** Returns this record with its cures. */
    public SystemRecord withCures(CureRecord known) {
        return new SystemRecord(name, title, version, licence, image, links, shipped, alone, timer, settings,
                leaderless, descriptor, sysctls, kernel, services, fill, category, trialSettings, routing, clients,
                companions,
                roles, linkFaults, followerLinks, disabled, images, productSettings, Optional.of(known));
    }
}
