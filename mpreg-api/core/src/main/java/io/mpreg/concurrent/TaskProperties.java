package io.mpreg.concurrent;

import java.util.Map;

/** The execution properties of tasks for a server's managed executors. */
public final class TaskProperties {

    /**
     * The properties of a task that must run even if the component that submits it stops.
     *
     * <p>The node and its applications call each other, so one often submits a task for the other.
     * Open Liberty accepts such a task, but by default drops it if the submitting thread's
     * component has stopped before the task begins. Other servers ignore the property.
     */
    public static final Map<String, String> OUTLIVES_SUBMITTER =
            Map.of("com.ibm.ws.concurrent.REQUIRE_AVAILABLE_APP", "false");

    private TaskProperties() {}
}
