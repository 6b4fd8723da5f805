package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.queue.QueueAdministration;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.client.ListedMessage;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.transport.SizeEstimate;
import io.mpreg.wire.queue.QueueForms;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The messages of a queue in each state, and the causes of its dead letters. */
final class MessageResource {
    private static final Paging CAUSES = Paging.by("-messages", "cause").searching("reason");
    private static final int MAX_PAGE_BYTES = 1 << 20;

    /** The messages that one filtered request reads; its cursor continues the search. */
    private static final int MAX_SEARCHED = 100_000;

    private static final long MAX_SEARCHED_BYTES = 256 << 20;

    private MessageResource() {}

    static Row send(Inquiry in) {
        return Row.of(
                IdempotencyKey.send(in, keyed -> keyed.perform("queue.send", in.detached()::send)));
    }

    static Row purge(Inquiry in) {
        return in.reply(QueueForms.PURGE, in.client().queues()::purge);
    }

    /** A page with limits in items and bytes. The first item always fits. */
    static final class Items {
        private final List<Row> rows = new ArrayList<>();
        private final int limit;
        private long bytes;

        Items(Inquiry in) {
            limit = Paging.limit(in, Paging.SIZE);
        }

        boolean add(Row row) {
            if (rows.size() == limit || bytes > MAX_PAGE_BYTES) {
                return false;
            }
            bytes += SizeEstimate.of(row);
            return rows.add(row);
        }

        Row page(Optional<String> cursor) {
            return new Row().with("items", rows).with("cursor", cursor);
        }
    }

    private static QueuePage range(Inquiry in) {
        return new QueuePage(
                in.text("queue"),
                MAX_SEARCHED,
                in.given().optionalText("cursor"),
                in.given().optionalText("selector"),
                in.given().flag("delayed", true));
    }

    /** Returns the id that a request names; one that no message has if it is malformed. */
    private static Set<Ulid> ids(Inquiry in) {
        String id = in.text("messageId").toUpperCase(Locale.ROOT);
        return id.isEmpty() ? Set.of() : Set.of(Ulid.isValid(id) ? Ulid.parse(id) : new Ulid(0, 0));
    }

    /** The conditions on the contents of messages, and the bytes that they have read. */
    private static final class Search {
        private final Predicate<String> filter;
        private final boolean takesAll;
        private final Map<String, String> values;
        private long bytes;

        Search(Inquiry in) {
            filter = Paging.filter(in);
            values = WantedValues.of(in);
            takesAll = in.text("filter").isBlank();
        }

        boolean hasReadEnough() {
            return bytes > MAX_SEARCHED_BYTES;
        }

        boolean finds(Ulid id, MessageContent content, String... notes) {
            bytes += content.size();
            if (!values.isEmpty()
                    && !content.headers().carried().entrySet().containsAll(values.entrySet())) {
                return false;
            }
            return takesAll
                    || filter.test(
                            id
                                    + " "
                                    + content.topic().orElse("")
                                    + " "
                                    + content.headers().values())
                    || Stream.of(notes).anyMatch(filter)
                    || filter.test(content.payload().text());
        }
    }

    static Row list(Inquiry in) {
        QueuePage range = range(in);
        List<MessageState> states =
                range.delayed()
                        ? List.of(MessageState.READY, MessageState.DELAYED)
                        : List.of(MessageState.READY);
        if (in.given().has("state")) {
            if (in.given().has("delayed")) {
                throw MpregRequestException.field("delayed", "leave it out if you give a state");
            }
            states = List.of(CopyRows.state(in.text("state"), List.of(MessageState.values())));
        }
        if (states.contains(MessageState.DEAD)) {
            if (range.selector().isPresent()) {
                throw MpregRequestException.field(
                        "selector", "it is not for dead letters; use filter");
            }
            return dead(in, new Search(in), any -> true);
        }
        for (String field : List.of("cause", "causeId")) {
            if (in.given().has(field)) {
                throw MpregRequestException.field(field, "it needs state=dead");
            }
        }
        Items items = new Items(in);
        Search search = new Search(in);
        Predicate<ListedMessage> found =
                message ->
                        search.finds(
                                message.copy().id(),
                                message.content(),
                                message.copy().orderingKey().orElse(""),
                                message.copy().lastError());
        return items.page(
                in.queues()
                        .messages()
                        .list(
                                range,
                                states,
                                ids(in),
                                message ->
                                        !search.hasReadEnough()
                                                && (!found.test(message)
                                                        || items.add(row(in, message)))));
    }

    private static Row row(Inquiry in, ListedMessage message) {
        Row row =
                new Row()
                        .with("messageId", message.copy().id().toString())
                        .with("topic", message.content().topic())
                        .with("headers", message.content().headers().values());
        return PayloadView.addTo(
                CopyRows.addTo(row, message.copy()), in, message.content().payload());
    }

    private static boolean hasCause(Inquiry in, String cause) {
        return (in.text("cause").isEmpty() || Causes.fits(cause, in.text("cause")::equals))
                && (in.text("causeId").isEmpty()
                        || Causes.fits(
                                cause, text -> in.text("causeId").equals(Paging.digest(text))));
    }

    /** Lists dead letters, with a filter that looks at their causes alone. */
    static Row dead(Inquiry in) {
        return dead(in, new Search(in.with("filter", "")), Paging.filter(in));
    }

    private static Row dead(Inquiry in, Search search, Predicate<String> inCause) {
        Items items = new Items(in);
        BiPredicate<String, String> wanted =
                (reason, error) ->
                        (inCause.test(reason) || inCause.test(error))
                                && hasCause(in, Causes.of(reason, error));
        Set<Ulid> ids = ids(in);
        // Choosing the ids first spares reading the other dead letters from the store.
        Map<Ulid, List<QueueAdministration.Letter>> chosen = new HashMap<>();
        for (QueueAdministration.Letter letter : in.queues().deadLetters(in.text("queue"))) {
            if ((ids.isEmpty() || ids.contains(letter.id()))
                    && wanted.test(letter.cause().reason(), letter.cause().lastError())) {
                chosen.computeIfAbsent(letter.id(), id -> new ArrayList<>(1)).add(letter);
            }
        }
        Predicate<DeadLetter> sink =
                letter -> {
                    QueueAdministration.Letter head =
                            headOf(letter, Objects.requireNonNull(chosen.get(letter.messageId())));
                    boolean found =
                            wanted.test(letter.reason(), letter.lastError())
                                    && search.finds(
                                            letter.messageId(),
                                            new MessageContent(
                                                    letter.topic(),
                                                    letter.headers(),
                                                    letter.payload()),
                                            letter.reason(),
                                            letter.lastError(),
                                            head.orderingKey().orElse(""));
                    return !found || items.add(row(in, letter, head));
                };
        return items.page(
                chosen.isEmpty()
                        ? Optional.empty()
                        : in.client()
                                .queues()
                                .deadLetters(
                                        range(in),
                                        chosen.keySet(),
                                        letter -> !search.hasReadEnough() && sink.test(letter)));
    }

    /* A message can be dead for several groups, each with a cause of its own. */
    private static QueueAdministration.Letter headOf(
            DeadLetter letter, List<QueueAdministration.Letter> heads) {
        return heads.stream()
                .filter(
                        one ->
                                one.cause().diedAt() == letter.diedAt().toEpochMilli()
                                        && one.cause().reason().equals(letter.reason()))
                .findFirst()
                .orElse(heads.get(0));
    }

    private static Row row(Inquiry in, DeadLetter letter, QueueAdministration.Letter head) {
        Optional<ExceptionText> exception = head.cause().exception();
        return PayloadView.addTo(
                new Row()
                        .with("messageId", letter.messageId().toString())
                        .with("topic", letter.topic())
                        .with("headers", letter.headers().values())
                        .with("attempts", letter.attempts())
                        .with("sentAt", letter.sentAt())
                        .with("priority", head.priority())
                        .with("state", MessageState.DEAD.word())
                        .with("orderingKey", head.orderingKey())
                        .with("cause", Causes.of(letter.reason(), letter.lastError()))
                        .with("reason", letter.reason())
                        .with("lastError", letter.lastError())
                        .with("diedAt", letter.diedAt())
                        .with("exception", exception.map(ExceptionText::type))
                        .with(
                                "stack",
                                exception
                                        .filter(any -> in.given().has("messageId"))
                                        .map(ExceptionText::stack)),
                in,
                letter.payload());
    }

    static Row causes(Inquiry in) {
        UnaryOperator<String> key =
                in.given().flag("patterns", false) ? Causes::pattern : same -> same;
        Map<String, List<DeadLetterCause>> groups =
                in.queues().deadLetters(in.text("queue")).stream()
                        .map(QueueAdministration.Letter::cause)
                        .collect(Collectors.groupingBy(one -> key.apply(Causes.of(one))));
        return CAUSES.page(
                in,
                groups.entrySet().stream().map(group -> group(group.getKey(), group.getValue())),
                List.of());
    }

    /* Dead letters that all have the same cause show it as it is. */
    private static Row group(String pattern, List<DeadLetterCause> letters) {
        String first = Causes.of(letters.get(0));
        String cause = letters.stream().map(Causes::of).allMatch(first::equals) ? first : pattern;
        var times = letters.stream().mapToLong(DeadLetterCause::diedAt).summaryStatistics();
        return new Row()
                .with("cause", cause)
                .with("causeId", Paging.digest(cause))
                .with("reason", letters.get(0).reason())
                .with("messages", letters.size())
                .with("firstAt", Instant.ofEpochMilli(times.getMin()))
                .with("lastAt", Instant.ofEpochMilli(times.getMax()));
    }
}
