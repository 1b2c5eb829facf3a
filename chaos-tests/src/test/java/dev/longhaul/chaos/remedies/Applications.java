package dev.longhaul.chaos.remedies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.junit.TestCluster;
import dev.longhaul.chaos.remedies.BaoClient.Policy;
import dev.longhaul.chaos.remedies.BaoClient.Request;
import dev.longhaul.chaos.remedies.BaoClient.Response;
import dev.longhaul.chaos.remedies.Sampler.Check;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The applications of three regions and their operator. A region has the number of its node. */
final class Applications {
    static final List<Integer> REGIONS = List.of(0, 1, 2);
    static final int SHORT_TTL = 20;
    static final String FILE = "read the agent's file";
    static final String OLD_VALUE = "old value";
    static final String OLD_FILE = "old value in the agent's file";
    static final String REVOKED_TOKEN = "revoked service token";
    static final String DESTROYED_ID = "batch login with a destroyed secret ID";
    static final String BATCH_TOKEN = "batch token of a destroyed secret ID";
    static final String DELETED_POLICY = "batch token of a deleted policy";

    private static final String OPERATOR = "test-operator";
    private static final String SECRET = "kv/data/remedies";
    private static final String ROLES = "auth/remedies/role/";
    private static final String POLICIES = "sys/policies/acl/remedies-";

    private final TestCluster cluster;
    private final List<BaoClient> clients = new ArrayList<>();
    private final List<AgentFile> files = new ArrayList<>();
    private int version;
    private String serviceToken;

    Applications(TestCluster cluster) throws Exception {
        this.cluster = cluster;
        for (int region : REGIONS) {
            clients.add(new BaoClient(REGIONS.stream().map(node -> cluster.address(name(region), node)).toList(),
                    region));
        }
        operate("POST", "sys/auth/remedies", "{'type':'approle'}");
        rotate();
        createRole("service", "service", 3600);
        createRole("batch", "batch", 3600);
    }

    Applications withAgents() throws Exception {
        createRole("agent", "service", 3600);
        String run = operate("GET", "auth/token/lookup-self", "").at("/data/meta/run");
        REGIONS.forEach(region -> files.add(AgentFile.beside(run, region)));
        return this;
    }

    String name(int region) {
        return cluster.topology().nodes().get(region);
    }

    /** Logins and reads with each type of token and each policy. All of them work when this method returns. */
    Map<String, Check> calls() throws Exception {
        Map<String, Check> calls = new LinkedHashMap<>();
        for (String type : List.of("service", "batch")) {
            Request read = read(token(type));
            for (Policy policy : Policy.values()) {
                calls.put("login " + type + " " + policy, succeeds(login(type), policy));
                calls.put("read " + type + " " + policy, succeeds(read, policy));
            }
        }
        if (!files.isEmpty()) {
            calls.put(FILE, region -> !files.get(region).read().isEmpty());
        }
        return working(calls);
    }

    /** Uses of what {@link #revoke()} will take away. All of them work when this method returns. */
    Map<String, Check> grant() throws Exception {
        Map<String, Check> uses = new LinkedHashMap<>(files.isEmpty() ? Map.of() : currentFile());
        String value = "v" + version;
        Request read = read(token("service"));
        uses.put(OLD_VALUE, region -> {
            Response response = clients.get(region).call(read, Policy.NO_RETRIES);
            return response.ok() && response.at("/data/data/v").equals(value);
        });
        createRole("short" + version, "batch", SHORT_TTL);
        createRole("retired" + version, "batch", 3600);
        serviceToken = token("service");
        uses.put(REVOKED_TOKEN, succeeds(read(serviceToken), Policy.NO_RETRIES));
        uses.put(DESTROYED_ID, succeeds(login("short" + version), Policy.NO_RETRIES));
        uses.put(DELETED_POLICY, succeeds(read(token("retired" + version)), Policy.NO_RETRIES));
        working(uses);
        // Last, so that little of its TTL has passed.
        String batchToken = token("short" + version);
        uses.putAll(working(Map.of(BATCH_TOKEN, succeeds(read(batchToken), Policy.NO_RETRIES))));
        return uses;
    }

    void revoke() throws Exception {
        operate("POST", "auth/token/revoke", "{'token':'" + serviceToken + "'}");
        operate("POST", ROLES + "short" + version + "/secret-id/destroy", "{'secret_id':'test-short" + version + "'}");
        operate("DELETE", POLICIES + "retired" + version, "");
        rotate();
    }

    Response revokeBatchToken() throws Exception {
        return atLeader(new Request("POST", "auth/token/revoke", OPERATOR, "{'token':'" + token("batch") + "'}"));
    }

    /** Waits until every agent has rendered the current value, and returns the check for that value. */
    Map<String, Check> currentFile() throws Exception {
        String value = "v" + version;
        return working(Map.of(OLD_FILE, region -> files.get(region).read().equals(value)));
    }

    void lockAgentsOut() throws Exception {
        operate("DELETE", POLICIES + "agent", "");
        rotate();
    }

    private void rotate() throws Exception {
        version++;
        operate("POST", SECRET, "{'data':{'v':'v" + version + "'}}");
    }

    private Map<String, Check> working(Map<String, Check> checks) throws Exception {
        Duration deadline = cluster.now().plusMinutes(2);
        while (true) {
            try (Sampler sampler = new Sampler(checks, REGIONS, 1)) {
                List<String> failed = sampler.finish(5).entrySet().stream()
                        .filter(check -> !check.getValue().stream().allMatch(Sampler.Sample::ok))
                        .map(Map.Entry::getKey).toList();
                if (failed.isEmpty()) {
                    return checks;
                }
                assertThat(cluster.now()).as("the wait for %s without a fault", failed).isLessThan(deadline);
            }
        }
    }

    private void createRole(String role, String type, int ttl) throws Exception {
        operate("PUT", POLICIES + role, "{'policy':'path \\'" + SECRET + "\\' { capabilities = [\\'read\\'] }'}");
        operate("POST", ROLES + role, "{'role_id':'" + role + "','token_policies':'remedies-" + role
                + "','token_type':'" + type + "','token_ttl':" + ttl + "}");
        operate("POST", ROLES + role + "/custom-secret-id", "{'secret_id':'test-" + role + "'}");
    }

    private Check succeeds(Request request, Policy policy) {
        return region -> clients.get(region).call(request, policy).ok();
    }

    private static Request login(String role) {
        return new Request("POST", "auth/remedies/login", "",
                "{'role_id':'" + role + "','secret_id':'test-" + role + "'}");
    }

    private static Request read(String token) {
        return new Request("GET", SECRET, token, "");
    }

    private String token(String role) throws Exception {
        return require(login(role)).at("/auth/client_token");
    }

    private Response operate(String method, String path, String body) throws Exception {
        return require(new Request(method, path, OPERATOR, body));
    }

    private Response require(Request request) throws Exception {
        Response response = atLeader(request);
        assertThat(response.ok()).as("%s: %s", request.path(), response).isTrue();
        return response;
    }

    private Response atLeader(Request request) throws InterruptedException {
        return clients.get(cluster.awaitLeader()).call(request, Policy.REPEATED_CALL);
    }
}
