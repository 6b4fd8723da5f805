package io.mpreg.it.compatibility.twin.program;

import io.mpreg.api.MpregClient;

/** The server on which a step runs. */
public record Server(Stage stage, String node) {

    /** Returns the application's injected client. */
    public MpregClient mpreg() {
        return bean(Desk.class).mpreg();
    }

    public <T> T bean(Class<T> type) {
        return stage.bean(node, type);
    }
}
