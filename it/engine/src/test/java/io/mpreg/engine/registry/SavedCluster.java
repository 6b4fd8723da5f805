package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.admin.Administration;
import io.mpreg.engine.admin.spi.RestRequest;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A backup of simulated nodes, which an administrator takes and restores over REST. */
public final class SavedCluster implements AutoCloseable {
    private static final Caller ADMIN =
            new Caller("http", "ada", Set.of("mpreg-admin"), Caller.Origin.REMOTE);

    private final List<Administration> doors = new ArrayList<>();

    private SavedCluster(RegistrySteps lab, Path uploads) {
        for (String id : lab.running()) {
            NodeConfiguration configuration =
                    ConfigKeys.read(
                            ConfigKeys.with(
                                    lab.keys,
                                    "mpreg.node.id",
                                    id,
                                    "mpreg.node.data-dir",
                                    uploads.resolve(id).toString()));
            doors.add(
                    new Administration(
                            lab.node(id),
                            configuration.node(),
                            lab.platform(id),
                            configuration.operator().effective(key -> "test")));
        }
    }

    /**
     * Saves the cluster, replaces all its disks with empty ones, and restores it through node a.
     */
    public static void replaceDisks(RegistrySteps lab, Path uploads) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (SavedCluster rest = new SavedCluster(lab, uploads)) {
            rest.send("GET", "/backup", new byte[0]).stream().orElseThrow().writeTo(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String[] nodes = lab.running().toArray(String[]::new);
        lab.cutPower(nodes);
        Stream.of(nodes).forEach(lab::wipe);
        lab.start(nodes);
        try (SavedCluster rest = new SavedCluster(lab, uploads)) {
            String path =
                    "/restores/"
                            + fields(rest.send("POST", "/restores", file.toByteArray()))
                                    .text("restore");
            rest.send("POST", path + "/run", Json.write(Map.of()));
            lab.pass(10_000);
            Fields state = fields(rest.send("GET", path, new byte[0]));
            assertThat(state.text("phase")).as("%s", state).isEqualTo("DONE");
        }
    }

    @Override
    public void close() {
        doors.forEach(Administration::close);
    }

    private RestResponse send(String method, String path, byte[] body) {
        RestResponse response =
                doors.get(0)
                        .answer(
                                ADMIN,
                                new RestRequest(
                                        method,
                                        path,
                                        "",
                                        Map.of(),
                                        new ByteArrayInputStream(body)));
        assertThat(response.status()).as(() -> response.body().text()).isEqualTo(200);
        return response;
    }

    private static Fields fields(RestResponse response) {
        return Fields.of(Json.parse(response.body().bytes()));
    }
}
