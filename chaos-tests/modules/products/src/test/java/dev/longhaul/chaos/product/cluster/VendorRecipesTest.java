package dev.longhaul.chaos.product.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.product.descriptor.MockedProject;
import dev.longhaul.chaos.product.draft.Drafts;
import dev.longhaul.chaos.product.log.HttpAnswer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the drafts of {@code init} against local servers that follow the vendors' API descriptions. */
class VendorRecipesTest {
    private static final String CONJUR_TOKEN = "{\"protected\":\"a\",\"payload\":\"b\",\"signature\":\"c\"}";

    private final Map<String, String> secrets = new ConcurrentHashMap<>();
    private final AtomicInteger policyLoads = new AtomicInteger();

    private static String request(HttpExchange exchange) {
        return exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
    }

    private static boolean has(HttpExchange exchange, String header, String value) {
        return value.equals(exchange.getRequestHeaders().getFirst(header));
    }

    private String conjur(HttpExchange exchange, String body) {
        String request = request(exchange);
        String variable = request.replaceFirst("\\w+ /secrets/longhaul/variable/", "");
        if (request.equals("GET /")) {
            return "200 running";
        } else if (request.equals("POST /authn/longhaul/admin/authenticate")) {
            return body.equals("3ahcddy39rcxzh") ? "200 " + CONJUR_TOKEN : "401 .";
        } else if (!has(exchange, "Authorization", "Token token=\""
                + Base64.getEncoder().encodeToString(CONJUR_TOKEN.getBytes(StandardCharsets.UTF_8)) + "\"")) {
            return "401 .";
        } else if (request.equals("POST /policies/longhaul/policy/root") && body.startsWith("- !variable ")) {
            if (policyLoads.incrementAndGet() == 2) {
                return "409 concurrent policy load";
            }
            Drafts.parse(body).forEach(name -> secrets.putIfAbsent(name.asText(), ""));
            return "201 {}";
        } else if (request.startsWith("POST")) {
            return secrets.replace(variable, body) == null ? "404 {}" : "201 ";
        }
        return secrets.getOrDefault(variable, "").isEmpty() ? "404 {}" : "200 " + secrets.get(variable);
    }

    private String infisical(HttpExchange exchange, String body) {
        String request = request(exchange);
        JsonNode json = HttpAnswer.of(0, has(exchange, "Content-Type", "application/json") ? body : "").json();
        if (request.equals("GET /api/status")) {
            return "200 {}";
        } else if (request.equals("POST /api/v1/admin/bootstrap")) {
            return Stream.of("email", "password", "organization").allMatch(json::has)
                    ? "200 {\"identity\": {\"credentials\": {\"token\": \"jwt\"}}}"
                    : "422 {}";
        } else if (!has(exchange, "Authorization", "Bearer jwt")) {
            return "401 {}";
        } else if (request.equals("POST /api/v1/projects") && json.has("projectName")) {
            return "200 {\"project\": {\"id\": \"p1\"}}";
        }
        String scope = request.startsWith("GET")
                ? exchange.getRequestURI().getQuery()
                : "projectId=" + json.path("projectId").asText() + "&environment=" + json.path("environment").asText();
        return scope.equals("projectId=p1&environment=dev") ? infisicalSecret(request, json) : "422 {}";
    }

    private String infisicalSecret(String request, JsonNode json) {
        if (request.equals("PATCH /api/v4/secrets/batch") && json.path("mode").asText().equals("upsert")) {
            json.get("secrets")
                    .forEach(one -> secrets.put(one.get("secretKey").asText(), one.get("secretValue").toString()));
            return "200 {\"secrets\": " + json.get("secrets") + "}";
        }
        String name = request.replaceFirst("(GET|DELETE) /api/v4/secrets/", "");
        String value = request.startsWith("DELETE") ? secrets.remove(name) : secrets.get(name);
        return value == null ? "404 {}" : "200 {\"secret\": {\"secretValue\": " + value + "}}";
    }

    private String barbican(HttpExchange exchange, String body) {
        String path = exchange.getRequestURI().getPath();
        if (!has(exchange, "X-Project-Id", "longhaul")) {
            return "400 {}";
        } else if (request(exchange).equals("POST /v1/secrets") && has(exchange, "Content-Type", "application/json")) {
            String reference = path + "/" + UUID.randomUUID();
            secrets.put(reference + "/payload", HttpAnswer.of(0, body).json().get("payload").asText());
            return "201 {\"secret_ref\": \"http://localhost:9311" + reference + "\"}";
        } else if (request(exchange).equals("GET /v1/secrets")) {
            return "200 {}";
        }
        String value = request(exchange).startsWith("DELETE") ? secrets.remove(path + "/payload") : secrets.get(path);
        return value == null ? "404 {}" : "200 " + value;
    }

    @ParameterizedTest
    @CsvSource({"conjur, false, true", "infisical, true, true", "barbican, true, false"})
    void theDraftCreatesUpdatesAndReadsASecret(String image, boolean deletes, boolean untried) throws Exception {
        ComposeProject project = Drafts.project(Drafts.parse("{name: p, services: {safe: {image: " + image
                + ", scale: 3, configs: [{source: paste}]}}, configs: {paste: {content: '/v1: barbican_api'}}}"));
        String draft = Drafts.of(project).text();
        assertThat(draft).contains("\ncategory: secrets manager\n");
        assertThat(draft.contains("not run against the product")).isEqualTo(untried);
        try (MockedProject safe = new MockedProject(project, draft, switch (image) {
            case "conjur" -> this::conjur;
            case "infisical" -> this::infisical;
            default -> this::barbican;
        })) {
            safe.setUp(
                    Map.of("conjurctl account create longhaul", "Public Key: x\nAPI key for admin: 3ahcddy39rcxzh\n"));

            safe.cluster.declaredKeys().ifPresent(keys -> keys.reserve(150));
            int loads = policyLoads.get();

            assertThat(List.of(safe.put("a", "1"), safe.put("b", "2"), safe.put("a", "\"3\""))).containsOnly("DONE");
            assertThat(Stream.of("a", "b", "c").map(safe::get)).containsExactly("DONE \"3\"", "DONE 2", "ABSENT");
            if (deletes) {
                assertThat(safe.send(new Call.Delete("a", 0))).isEqualTo("DONE");
                assertThat(safe.get("a")).isEqualTo("ABSENT");
            }
            assertThat(policyLoads).as("no request of a client loads a policy").hasValue(loads);
            secrets.clear();
            assertThat(safe.get("b")).as("a lost write").isEqualTo("ABSENT");
        }
    }
}
