package dev.longhaul.chaos.container.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceRolesTest {
    private static List<List<String>> roles(String services) throws IOException {
        return ServiceRoles.of(ComposeService.fields(new ObjectMapper().readTree(services.replace('\'', '"')))
                .entrySet().stream().map(one -> new ComposeService(one.getKey(), one.getKey(), one.getValue()))
                .toList(), any -> "");
    }

    @Test
    void namesAddressesVolumesAndMemberIdsMakeNoDifference() throws IOException {
        assertThat(roles("""
                {'db-east': {'image': 'db', 'hostname': 'e', 'ports': [{'published': 1}],
                   'networks': {'default': {'ipv4_address': '10.0.0.1'}},
                   'volumes': [{'type': 'volume', 'source': 'a', 'target': '/data'}],
                   'environment': {'NODE_ID': '1', 'SELF': 'http://e:1', 'PEERS': 'db-east:1,db-west:1'}},
                 'db-west': {'image': 'db', 'hostname': 'w', 'ports': [{'published': 2}],
                   'networks': {'default': {'ipv4_address': '10.0.0.2'}},
                   'volumes': [{'type': 'volume', 'source': 'b', 'target': '/data'}],
                   'environment': {'NODE_ID': '2', 'SELF': 'http://w:1', 'PEERS': 'db-east:1,db-west:1'}}}
                """)).containsExactly(List.of("db-east", "db-west"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'image': 'X'", "'environment': {'PRIORITY': 'X'}", "'environment': {'SHARD_ID': 'X'}",
            "'volumes': [{'type': 'bind', 'source': '/conf/X', 'target': '/conf'}]", "'command': ['--id=X-old']"})
    void anyOtherSettingDoes(String setting) throws IOException {
        assertThat(roles("{'a': {" + setting.replace("X", "1") + "}, 'b': {" + setting.replace("X", "2") + "}}"))
                .hasSize(2);
    }

    @Test
    void servicesThatUseDifferentRolesDiffer() throws IOException {
        assertThat(roles("""
                {'primary': {'image': 'db'}, 'replica': {'image': 'db', 'command': ['--follow', 'primary']},
                 'app1': {'image': 'app', 'depends_on': {'primary': {}}},
                 'app2': {'image': 'app', 'depends_on': {'replica': {}}},
                 'app3': {'image': 'app', 'depends_on': {'replica': {}}}}
                """)).containsExactly(List.of("primary"), List.of("replica"), List.of("app1"), List.of("app2", "app3"));
    }
}
