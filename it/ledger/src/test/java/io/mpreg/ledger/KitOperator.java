package io.mpreg.ledger;

import io.mpreg.engine.admin.Administration;
import io.mpreg.engine.admin.spi.RestRequest;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.time.Platform;
import io.mpreg.test.ClusterNode;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;

/** The commands of an operator, which the test kit does not offer, always at the same node. */
final class KitOperator implements AutoCloseable {
    private LocalNode served;
    private Administration rest;

    static LocalNode node(ClusterNode node) throws ReflectiveOperationException {
        return (LocalNode) field(field(node, "process"), "node");
    }

    /** Sends a request without a body to the REST API of a node, and returns its success. */
    Fields rest(ClusterNode at, String method, String path) throws ReflectiveOperationException {
        return answer(
                at, new RestRequest(method, path, "", Map.of(), InputStream.nullInputStream()));
    }

    /** Does the same with a body. */
    Fields rest(ClusterNode at, String method, String path, Map<String, ?> body)
            throws ReflectiveOperationException {
        Map<String, String> headers = Map.of("content-type", "application/json");
        return answer(
                at,
                new RestRequest(
                        method, path, "", headers, new ByteArrayInputStream(Json.write(body))));
    }

    private Fields answer(ClusterNode at, RestRequest request) throws ReflectiveOperationException {
        RestResponse response = restOf(node(at)).answer(Caller.local("operator"), request);
        if (response.status() != 200) {
            throw new IllegalStateException(response.body().text());
        }
        return Fields.of(Json.message(response.body().bytes()));
    }

    @SuppressWarnings("ReferenceEquality") // the same run of a node
    private Administration restOf(LocalNode node) throws ReflectiveOperationException {
        if (served != node) {
            close();
            Object systems = field(node, "systems");
            Method platform = systems.getClass().getDeclaredMethod("platform");
            platform.setAccessible(true);
            served = node;
            rest =
                    new Administration(
                            node, node.settings(), (Platform) platform.invoke(systems), List.of());
        }
        return rest;
    }

    @Override
    public void close() {
        if (rest != null) {
            rest.close();
        }
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
