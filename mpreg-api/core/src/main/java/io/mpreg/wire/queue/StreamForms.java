package io.mpreg.wire.queue;

import static io.mpreg.wire.form.FieldTypes.FLAG;

import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.name.TopicGrammar;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The operations that only streams have, and the fields that streams add to other operations. */
public final class StreamForms {

    /**
     * The move of a group.
     *
     * @param group empty for the default group
     */
    public record Seek(String queue, String group, StreamPosition from) {}

    /**
     * A request for one page.
     *
     * @param pattern the topics to read; absent for all messages
     */
    public record Read(String queue, StreamPosition from, int limit, Optional<String> pattern) {}

    /**
     * A group of a stream.
     *
     * @param group empty for the default group
     */
    public record GroupName(String queue, String group) {}

    private static final String POSITIONS =
            "\"FIRST\", \"NEXT\", {\"offset\": a whole number} or {\"time\": a time}";

    /** {@code "FIRST"}, {@code "NEXT"}, or an object with either an offset or a time. */
    public static final FieldType<StreamPosition> POSITION =
            FieldType.of(StreamForms::position, StreamForms::json);

    private static final FieldType<String> PATTERN =
            FieldType.of(StreamForms::pattern, text -> text);

    public static final Form<StreamStart> START = Form.of(StreamStart.class);

    /** The fields that a stream adds to the reply to {@code queue.info}. */
    public static final Form<StreamInfo> INFO =
            Form.builder(StreamInfo.class).rename("bytes", "retainedBytes").build();

    /** A message with the fields of {@code queue.browse}; attempts belong to groups. */
    public static final Form<StreamMessage> MESSAGE =
            Form.builder(StreamMessage.class).extra("attempts", message -> 0).build();

    public static final Operation<Seek, StreamStart> SEEK =
            Operation.of(
                    "queue.seek",
                    Form.builder(Seek.class).preset("group", "").as("from", POSITION).build(),
                    START);

    public static final Operation<Read, StreamPage> READ =
            Operation.of(
                    "queue.read",
                    Form.builder(Read.class)
                            .as("from", POSITION)
                            .preset("limit", MessageForms.DEFAULT_LIMIT)
                            .atLeast("limit", 1)
                            .as("pattern", PATTERN.optional())
                            .build(),
                    Form.builder(StreamPage.class).as("messages", MESSAGE.list()).build());

    public static final Operation<GroupName, Boolean> DELETE_GROUP =
            Operation.of(
                    "queue.deleteGroup",
                    Form.builder(GroupName.class).preset("group", "").build(),
                    FLAG.in("deleted"));

    private StreamForms() {}

    private static StreamPosition position(Fields in, String name) {
        Object value = in.fields().get(name);
        if (value instanceof String text) {
            if (text.equalsIgnoreCase("FIRST")) {
                return StreamPosition.FIRST;
            } else if (text.equalsIgnoreCase("NEXT")) {
                return StreamPosition.NEXT;
            }
        } else if (value instanceof Map<?, ?>) {
            Fields place = in.object(name);
            if (place.has("offset") != place.has("time")) {
                return place.has("offset")
                        ? StreamPosition.offset(place.whole("offset"))
                        : StreamPosition.time(place.instant("time"));
            }
        }
        String fault = value == null ? "it is missing; it must be " : "it must be ";
        throw in.invalid(name, fault + POSITIONS);
    }

    private static Object json(StreamPosition position) {
        return switch (position.kind()) {
            case FIRST, NEXT -> position.kind().name();
            case OFFSET -> Map.of("offset", position.value());
            case TIME -> Map.of("time", Instant.ofEpochMilli(position.value()).toString());
        };
    }

    private static String pattern(Fields in, String name) {
        String pattern = FieldTypes.TEXT.read(in, name);
        in.validate(name, () -> TopicGrammar.checkPattern(pattern));
        return pattern;
    }
}
