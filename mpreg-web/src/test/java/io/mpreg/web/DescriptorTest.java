package io.mpreg.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.gate.RoleNames;
import io.mpreg.network.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The deployment descriptors agree with the code. */
class DescriptorTest {

    private static final String WEB_XML = "src/main/webapp/WEB-INF/web.xml";

    @Test
    void declaresTheRolesOfTheNode() throws IOException {
        List<String> roles = new ArrayList<>(RoleNames.ALL);
        roles.add(User.FEDERATION_ROLE);
        for (String file : List.of(WEB_XML, "../mpreg-ear/pom.xml")) {
            assertThat(values(file, "role-name")).as(file).hasSameElementsAs(roles);
        }
    }

    @Test
    void namesExistingClasses() throws Exception {
        List<String> names = values(WEB_XML, "(?:filter|servlet|listener)-class");
        assertThat(names).isNotEmpty();
        for (String name : names) {
            assertThat(Class.forName(name)).isPublic();
        }
    }

    private static List<String> values(String file, String element) throws IOException {
        return Pattern.compile("<" + element + ">([^<]+)<")
                .matcher(Files.readString(Path.of(file)))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
