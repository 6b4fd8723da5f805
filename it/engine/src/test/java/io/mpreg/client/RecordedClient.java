package io.mpreg.client;

import io.mpreg.api.Attachment;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.Value;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.Link;
import io.mpreg.engine.session.Session;
import io.mpreg.wire.json.RawJson;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A remote Java client whose requests and results go to a {@link Recording}. The nodes work while
 * the client sends, so that a blocking call finds its reply without a thread.
 */
final class RecordedClient implements Connector, ClientThreads {

    /**
     * Components that are younger than the recordings of their records, and are left out while
     * empty.
     */
    private static final Set<String> ADDED =
            Set.of(
                    "retainTime",
                    "retainBytes",
                    "offset",
                    "stream",
                    "held",
                    "ratePerSecond",
                    "maxInFlight",
                    "unusedTimeout");

    private final Recording recording;
    private final RecordedNodes nodes;
    private final RemoteMpregClient client;
    private boolean settling;
    private Link link;

    RecordedClient(Recording recording, RecordedNodes nodes) {
        this(recording, nodes, Edition.DEFAULT);
    }

    RecordedClient(Recording recording, RecordedNodes nodes, Edition edition) {
        this.recording = recording;
        this.nodes = nodes;
        this.client =
                new ProtocolClient(
                                this,
                                ClientSettings.of("test"),
                                this,
                                Codecs.inEdition(
                                        new ApplicationCodec.Unbound(Codecs.plain()), edition))
                        .start();
    }

    RemoteMpregClient client() {
        return client;
    }

    /** Records a call with its requests and its result. */
    void call(String name, Callable<?> call) throws Exception {
        recording.add("");
        recording.add(name);
        try {
            Object result = call.call();
            settle();
            recording.add("= " + text(result));
        } catch (MpregException e) {
            recording.add("! " + e.code().id() + " " + e.getMessage() + " " + text(e.details()));
        }
    }

    /** Records a call without a result. */
    void run(String name, Runnable call) throws Exception {
        call(
                name,
                () -> {
                    call.run();
                    return "done";
                });
    }

    /** Records a value that a listener has got. */
    void got(Object... values) {
        recording.add("got " + join(Stream.of(values).map(this::text), "", ""));
    }

    private String text(Object value) {
        if (value instanceof CompletionStage<?> stage) {
            CompletableFuture<?> future = stage.toCompletableFuture();
            return future.isDone()
                    ? future.handle((result, e) -> e == null ? text(result) : "failed").join()
                    : "waits";
        } else if (value instanceof Optional<?> optional) {
            return optional.map(this::text).orElse("none");
        } else if (value instanceof Value carried) {
            return text(carried.payload());
        } else if (value instanceof Payload payload) {
            return payload.text();
        } else if (value instanceof Map<?, ?> map) {
            return join(
                    map.entrySet().stream().map(e -> named(e.getKey(), e.getValue())).sorted(),
                    "{",
                    "}");
        } else if (value instanceof Collection<?> items) {
            Stream<String> texts = items.stream().map(this::text);
            return join(value instanceof Set ? texts.sorted() : texts, "[", "]");
        } else if (value instanceof Record record && !(value instanceof Ulid)) {
            return join(
                    Stream.of(record.getClass().getRecordComponents())
                            .filter(part -> !isAddedAndEmpty(part, record))
                            .map(part -> named(part.getName(), read(part, record))),
                    "(",
                    ")");
        }
        return String.valueOf(value);
    }

    private static boolean isAddedAndEmpty(RecordComponent part, Record record) {
        return ADDED.contains(part.getName())
                && Set.of(
                                Optional.empty(),
                                OptionalInt.empty(),
                                OptionalLong.empty(),
                                OptionalDouble.empty(),
                                Map.of())
                        .contains(read(part, record));
    }

    private String named(Object name, Object value) {
        return name + "=" + (recording.masks(name.toString()) ? "<masked>" : text(value));
    }

    private static String join(Stream<String> texts, String before, String after) {
        return texts.collect(Collectors.joining(", ", before, after));
    }

    private static Object read(RecordComponent part, Record record) {
        try {
            return part.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(part.toString(), e);
        }
    }

    private void settle() {
        if (!settling) {
            settling = true;
            try {
                nodes.settle();
            } finally {
                settling = false;
            }
        }
    }

    @Override
    public CompletionStage<Link> open(Link.Inbound inbound) {
        Session session = nodes.connect("", Set.of(), inbound::frame);
        link =
                new Link() {
                    @Override
                    public void send(byte[] frame) {
                        String request = recording.text(new RawJson(frame), true);
                        recording.add("> " + request.replaceFirst("\"id\":[^,]+,", ""));
                        session.frame(frame);
                        settle();
                    }

                    @Override
                    public void close() {
                        session.closed("closed");
                        inbound.closed("closed");
                    }

                    @Override
                    public void close(int code) {
                        session.closed("closed", code);
                        inbound.closed("closed");
                    }
                };
        return CompletableFuture.completedFuture(link);
    }

    /** Breaks the present link. */
    void cut() {
        link.close();
    }

    @Override
    public Attachment attachment() {
        return Attachment.REMOTE;
    }

    @Override
    public String target() {
        return "here";
    }

    @Override
    public Executor callbacks() {
        return Runnable::run;
    }

    @Override
    public Runnable after(Duration delay, Runnable action) {
        return nodes.time().schedule(delay, action)::cancel;
    }

    @Override
    public long millis() {
        return Duration.ofNanos(nodes.time().nanos()).toMillis();
    }

    @Override
    public void close() {}
}
