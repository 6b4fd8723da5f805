package io.mpreg.bench.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.bench.server.deploy.Deployment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibertyLauncherTest {

    @TempDir Path folder;

    @Test
    void anApplicationGetsTheLibraryIfItUsesTheApiOrChannels() throws IOException {
        List<Path> archives =
                List.of(
                        war("injecting", "classes/A.class", "Lio/mpreg/api/MpregClient;"),
                        war(
                                "channels",
                                "classes/B.class",
                                "Lorg/eclipse/microprofile/reactive/messaging/Incoming;"),
                        war("messaging", "classes/C.class", "Ljakarta/ejb/MessageDriven;"));

        assertThat(Deployment.of(archives))
                .map(LibertyLauncher::element)
                .map(element -> element.contains("commonLibraryRef"))
                .containsExactly(true, true, false);
    }

    @Test
    void eachApplicationWithMessageDrivenBeansStartsAloneAfterTheOthers() throws IOException {
        Path overrides = Files.createDirectories(folder.resolve("configDropins/overrides"));
        for (String archive : List.of("mpreg.ear", "first.war", "second.war")) {
            Files.createFile(Files.createDirectories(folder.resolve("apps")).resolve(archive));
        }
        LateApplications late = new LateApplications(folder);
        late.declare(List.of("<first/>", "<second/>"));
        String ready = "CWWKZ0001I mpreg\nCWWKF0011I\n";

        assertThat(late.addNext(0, "CWWKF0011I")).isFalse();
        assertThat(late.addNext(0, ready)).isTrue();
        assertThat(late.addNext(1, ready)).isFalse();
        assertThat(late.addNext(1, ready + "CWWKZ0001I first")).isTrue();
        assertThat(overrides.resolve("late-1.xml")).hasContent("<server><second/></server>");
        late.withdraw();
        assertThat(overrides).isEmptyDirectory();
    }

    private Path war(String name, String file, String content) throws IOException {
        Path war = folder.resolve(name + ".war");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(war))) {
            zip.putNextEntry(new ZipEntry("WEB-INF/" + file));
            zip.write(content.getBytes(StandardCharsets.UTF_8));
        }
        return war;
    }
}
