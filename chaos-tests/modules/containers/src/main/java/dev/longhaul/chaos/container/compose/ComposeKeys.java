package dev.longhaul.chaos.container.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What Longhaul does with each key of the Compose specification. A key's path has no names or indexes, as in
 * {@code services.pre_start.user}. If the table has no key below a path, the path's treatment covers its whole value.
 */
enum ComposeKeys {
    /** Compose gets the key. {@link Hazards} checks the values that could reach the host. */
    PASSED("""
            services: annotations attach blkio_config cap_add cgroup command configs cpu_count cpu_percent cpu_period
              cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset credential_spec entrypoint environment
              group_add healthcheck init ipc isolation mem_limit mem_reservation mem_swappiness memswap_limit
              oom_kill_disable oom_score_adj pid pids_limit platform post_start pre_start pre_stop read_only secrets
              security_opt shm_size stdin_open stop_grace_period stop_signal storage_opt tmpfs tty ulimits user
              userns_mode uts working_dir
            services.build: additional_contexts args cache_from context dockerfile dockerfile_inline entitlements
              extra_hosts isolation labels network no_cache no_cache_filter platforms provenance pull sbom secrets
              shm_size target ulimits
            services.deploy: resources
            services.deploy.resources: limits reservations
            services.deploy.resources.reservations: cpus generic_resources memory
            services.pre_start: command environment per_replica user working_dir
            services.post_start: command environment user working_dir
            services.pre_stop: command environment user working_dir
            services.volumes: bind consistency image read_only target tmpfs type volume
            services.volumes.bind: create_host_path propagation recursive
            services.volumes.volume: labels nocopy subpath
            : configs secrets
            configs: content environment external file labels name template_driver
            secrets: driver driver_opts environment external file labels name template_driver
            """),
    /** Compose gets the key, and the user gets a warning that it uses something of the host. */
    DOUBTFUL("""
            services: cgroup_parent gpus runtime
            services.build: ssh
            services.deploy.resources.reservations: devices
            """),
    /** Compose resolves the key while it reads the project, or Longhaul gives each cluster its own equivalent. */
    REWRITTEN("""
            : include name networks services version volumes
            services: build cap_drop container_name depends_on deploy dns dns_opt dns_search domainname env_file expose
              extends extra_hosts hostname image label_file labels links network_mode networks ports profiles restart
              scale sysctls volumes volumes_from
            services.deploy: mode replicas restart_policy
            services.deploy.restart_policy: condition max_attempts
            services.networks: aliases ipv4_address
            services.pre_start: image
            services.volumes: source
            services.volumes.bind: selinux
            networks: attachable driver enable_ipv4 internal ipam name
            networks.ipam: config driver
            networks.ipam.config: gateway subnet
            volumes: driver name
            """),
    /** The key has no effect, and the user gets a warning. */
    IGNORED("""
            : models
            services: develop external_links logging mac_address pull_policy pull_refresh_after
            services.build: cache_to tags
            services.deploy: endpoint_mode labels placement rollback_config update_config
            services.deploy.restart_policy: delay window
            services.networks: driver_opts gw_priority interface_name ipv6_address link_local_ips mac_address priority
            networks: driver_opts enable_ipv6 external labels
            networks.ipam: options
            networks.ipam.config: aux_addresses ip_range
            volumes: driver_opts external labels
            """),
    /** Refused without {@code -Dprivileged}. */
    PRIVILEGED("""
            services: device_cgroup_rules devices privileged use_api_socket
            services.build: privileged
            services.pre_start: privileged
            services.post_start: privileged
            services.pre_stop: privileged
            """),
    /** Always refused. */
    REFUSED("services: models provider"),
    /** Refused without {@code -Dprivileged}, because a later Compose may give any meaning to a new key. */
    UNKNOWN("");

    private static final String SERVICES = "services";
    /** The mappings whose keys the user chooses. */
    private static final Set<String> NAMED = Set.of("networks", "volumes", "configs", "secrets", "services.networks");

    private final Map<String, List<String>> sections = new HashMap<>();

    ComposeKeys(String table) {
        table.replace("\n  ", " ").lines().map(line -> line.split(": "))
                .forEach(line -> sections.put(line[0], List.of(line[1].split(" "))));
    }

    static ComposeKeys of(String section, String key) {
        return Stream.of(values()).filter(kind -> kind.keys(section).contains(key)).findFirst().orElse(UNKNOWN);
    }

    /** The keys with this treatment directly below a path. */
    List<String> keys(String section) {
        return sections.getOrDefault(section, List.of());
    }

    /** The keys with this treatment that a service sets, such as {@code build.privileged}. */
    List<String> in(ComposeService service) {
        return find(SERVICES, service.definition()).map(path -> path.substring(SERVICES.length() + 1)).distinct()
                .toList();
    }

    /** The keys with this treatment that a project sets outside its services. */
    List<String> in(ComposeProject project) {
        return find("", project.model().<ObjectNode>deepCopy().without(SERVICES)).distinct().toList();
    }

    private Stream<String> find(String section, JsonNode mapping) {
        if (Stream.of(values()).allMatch(kind -> kind.keys(section).isEmpty())) {
            return Stream.empty();
        }
        return ComposeService.fields(mapping).keySet().stream().filter(key -> !key.startsWith("x-")).flatMap(key -> {
            String path = section.isEmpty() ? key : section + "." + key;
            JsonNode value = mapping.get(key);
            List<JsonNode> parts = value.isArray() || NAMED.contains(path)
                    ? ComposeService.items(value)
                    : List.of(value);
            return Stream.concat(of(section, key) == this && isSet(value) ? Stream.of(path) : Stream.empty(),
                    parts.stream().flatMap(part -> find(path, part)));
        });
    }

    /** Compose prints some keys that the user never wrote. An unknown key may turn a protection off with "false". */
    private boolean isSet(JsonNode value) {
        return value.isContainerNode()
                ? !value.isEmpty() || this == REFUSED
                : !value.isNull() && (this == UNKNOWN || !value.asText().equals("false"));
    }
}
