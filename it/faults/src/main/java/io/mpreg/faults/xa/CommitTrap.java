package io.mpreg.faults.xa;

import com.sun.jdi.ArrayReference;
import com.sun.jdi.Bootstrap;
import com.sun.jdi.ByteValue;
import com.sun.jdi.ClassType;
import com.sun.jdi.IncompatibleThreadStateException;
import com.sun.jdi.Method;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.StringReference;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.Value;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.StepEvent;
import com.sun.jdi.request.ClassPrepareRequest;
import com.sun.jdi.request.EventRequest;
import com.sun.jdi.request.EventRequestManager;
import com.sun.jdi.request.StepRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A debugger that stops transactions of a server for good, one for each queue at each {@link
 * CommitPoint}. So a kill has exact places, and the server runs only the shipped adapter and the
 * database's own driver. A further XA resource could not do that: the servers commit the resource
 * of a delivery first, and would have to recover the further one too.
 *
 * <p><b>Threads.</b> One thread drives a trap. It ends with the server's process.
 */
final class CommitTrap {

    private static final List<String> XA_METHODS = List.of("prepare", "commit");

    // By name: this process lacks the Jakarta APIs to load some of them.
    private static final Map<String, List<String>> BREAKPOINTS =
            Map.of(
                    ForwardingApplication.BEAN,
                    List.of("forward"),
                    "io.mpreg.jms.work.BranchResource",
                    XA_METHODS,
                    "org.postgresql.xa.PGXAConnection",
                    XA_METHODS);

    /**
     * A transaction whose thread is stopped.
     *
     * @param globalId the global id of its Xids, in hexadecimal
     */
    record Caught(String queue, CommitPoint point, String globalId) {}

    /** The delivery that a thread is working on. */
    private static final class Progress {
        final String queue;

        /**
         * Whether it began after others had committed; the first may have a third, empty branch.
         */
        final boolean isWarm;

        int prepares;
        int commits;

        Progress(String queue, boolean isWarm) {
            this.isWarm = isWarm;
            this.queue = queue;
        }
    }

    private final VirtualMachine server;
    private final EventRequestManager requests;
    private final Set<ReferenceType> watched = new HashSet<>();
    private final Map<ThreadReference, Progress> threads = new HashMap<>();

    /**
     * The queues with a thread that steps out of its last prepare. That is slow, so one does it.
     */
    private final Set<String> stepping = new HashSet<>();

    private final List<Caught> caught = new ArrayList<>();

    /** Attaches to a server that was started with {@link #jvmOption}. */
    CommitTrap(int port) throws IOException, IllegalConnectorArgumentsException {
        AttachingConnector connector =
                Bootstrap.virtualMachineManager().attachingConnectors().stream()
                        .filter(any -> any.name().equals("com.sun.jdi.SocketAttach"))
                        .findFirst()
                        .orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        Objects.requireNonNull(arguments.get("hostname")).setValue("127.0.0.1");
        Objects.requireNonNull(arguments.get("port")).setValue(Integer.toString(port));
        server = connector.attach(arguments);
        requests = server.eventRequestManager();
        for (String type : BREAKPOINTS.keySet()) {
            ClassPrepareRequest loading = requests.createClassPrepareRequest();
            loading.addClassFilter(type);
            enable(loading);
            server.classesByName(type).forEach(this::watch);
        }
    }

    static String jvmOption(int port) {
        return "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port;
    }

    private static void enable(EventRequest request) {
        request.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
        request.enable();
    }

    private void watch(ReferenceType type) {
        if (watched.add(type)) {
            for (String name : BREAKPOINTS.getOrDefault(type.name(), List.of())) {
                enable(
                        requests.createBreakpointRequest(
                                type.methodsByName(name).get(0).location()));
            }
        }
    }

    List<Caught> caught() {
        return List.copyOf(caught);
    }

    /** Returns whether a transaction of the queue is stopped at every point. */
    boolean isFull(String queue) {
        return caught.stream().filter(one -> one.queue.equals(queue)).count()
                == CommitPoint.values().length;
    }

    /** Handles the server's events until there is a pause of some length. */
    void work(Duration pause) throws Exception {
        for (EventSet events = server.eventQueue().remove(pause.toMillis());
                events != null;
                events = server.eventQueue().remove(pause.toMillis())) {
            boolean stays = false;
            for (Event event : events) {
                stays |= stops(event);
            }
            if (!stays) {
                events.resume();
            }
        }
    }

    private boolean stops(Event event) throws Exception {
        if (event instanceof ClassPrepareEvent loaded) {
            watch(loaded.referenceType());
        } else if (event instanceof StepEvent returned) {
            requests.deleteEventRequest(returned.request());
            return caught.add((Caught) returned.request().getProperty(Caught.class));
        } else if (event instanceof BreakpointEvent call) {
            return stopsBefore(call.thread(), call.location().method().name());
        }
        return false;
    }

    private boolean stopsBefore(ThreadReference thread, String method) throws Exception {
        if (method.equals("forward")) {
            String queue = ((StringReference) firstArgument(thread)).value();
            threads.put(thread, new Progress(queue, has(queue, CommitPoint.HALF_COMMITTED)));
            return false;
        }
        Progress progress = threads.get(thread);
        if (progress == null) {
            return false; // recovery, or a delivery that began before the trap was set
        }
        if (method.equals("prepare")) {
            if (++progress.prepares == 2 && progress.isWarm && stepping.add(progress.queue)) {
                StepRequest step =
                        requests.createStepRequest(
                                thread, StepRequest.STEP_MIN, StepRequest.STEP_OUT);
                step.putProperty(
                        Caught.class,
                        new Caught(progress.queue, CommitPoint.UNDECIDED, globalId(thread)));
                enable(step);
            }
            return false;
        }
        if (progress.prepares < 2) {
            return false;
        }
        CommitPoint point =
                ++progress.commits == 1 ? CommitPoint.DECIDED : CommitPoint.HALF_COMMITTED;
        if (point == CommitPoint.HALF_COMMITTED) {
            threads.remove(thread);
        }
        return !has(progress.queue, point)
                && caught.add(new Caught(progress.queue, point, globalId(thread)));
    }

    private boolean has(String queue, CommitPoint point) {
        return caught.stream().anyMatch(one -> one.queue.equals(queue) && one.point == point);
    }

    private static Value firstArgument(ThreadReference thread)
            throws IncompatibleThreadStateException {
        return thread.frame(0).getArgumentValues().get(0);
    }

    private static String globalId(ThreadReference thread) throws Exception {
        ObjectReference xid = (ObjectReference) firstArgument(thread);
        Method getter =
                ((ClassType) xid.referenceType())
                        .concreteMethodByName("getGlobalTransactionId", "()[B");
        Value bytes =
                xid.invokeMethod(thread, getter, List.of(), ObjectReference.INVOKE_SINGLE_THREADED);
        StringBuilder text = new StringBuilder();
        for (Value one : ((ArrayReference) bytes).getValues()) {
            text.append(HexFormat.of().toHexDigits(((ByteValue) one).value()));
        }
        return text.toString();
    }
}
