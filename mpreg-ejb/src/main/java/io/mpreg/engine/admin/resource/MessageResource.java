package io.mpreg.engine.admin.resource;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.queue.QueueAdministration;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.transport.SizeEstimate;
import io.mpreg.wire.queue.QueueForms;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The waiting messages and the dead letters of a queue. */
final class MessageResource {
    private static final Paging CAUSES = Paging.by("-messages", "cause").searching("reason");
    private static final int MAX_PAGE_BYTES = 1 << 20;

    /** The messages that one filtered request reads; its cursor continues the search. */
    private static final int MAX_SEARCHED = 100_000;

    private MessageResource() {}

    static Row send(Inquiry in) {
        return Row.of(in.perform("queue.send", in.detached()::send));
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

    private static boolean hasId(Inquiry in, Ulid id) {
        return in.text("messageId").isEmpty()
                || in.text("messageId").equalsIgnoreCase(id.toString());
    }

    private static boolean hasCause(Inquiry in, String cause) {
        return (in.text("cause").isEmpty() || in.text("cause").equals(cause))
                && (in.text("causeId").isEmpty()
                        || in.text("causeId").equals(Paging.digest(cause)));
    }

    static Row waiting(Inquiry in) {
        Items items = new Items(in);
        Predicate<String> filter = Paging.filter(in);
        Predicate<WaitingMessage> wanted =
                message ->
                        hasId(in, message.messageId())
                                && (filter.test(
                                                message.messageId()
                                                        + " "
                                                        + message.topic().orElse("")
                                                        + " "
                                                        + message.headers().values())
                                        || filter.test(message.payload().text()));
        return items.page(
                in.client()
                        .queues()
                        .browse(
                                range(in),
                                message -> !wanted.test(message) || items.add(row(in, message))));
    }

    private static Row row(Inquiry in, WaitingMessage message) {
        return PayloadView.addTo(
                new Row()
                        .with("messageId", message.messageId().toString())
                        .with("topic", message.topic())
                        .with("headers", message.headers().values())
                        .with("attempts", message.attempts())
                        .with("sentAt", message.timestamp())
                        .with("priority", message.priority()),
                in,
                message.payload());
    }

    static Row dead(Inquiry in) {
        Items items = new Items(in);
        Predicate<String> filter = Paging.filter(in);
        BiPredicate<String, String> wanted =
                (reason, error) ->
                        (filter.test(reason) || filter.test(error))
                                && hasCause(in, cause(reason, error));
        // Choosing the ids first spares reading the other dead letters from the store.
        List<Ulid> ids =
                in.queues().deadLetters(in.text("queue")).stream()
                        .filter(
                                letter ->
                                        hasId(in, letter.id())
                                                && wanted.test(
                                                        letter.cause().reason(),
                                                        letter.cause().lastError()))
                        .map(QueueAdministration.Letter::id)
                        .toList();
        return items.page(
                ids.isEmpty()
                        ? Optional.empty()
                        : in.client()
                                .queues()
                                .deadLetters(
                                        range(in),
                                        ids,
                                        letter ->
                                                !wanted.test(letter.reason(), letter.lastError())
                                                        || items.add(row(in, letter))));
    }

    private static Row row(Inquiry in, DeadLetter letter) {
        return PayloadView.addTo(
                new Row()
                        .with("messageId", letter.messageId().toString())
                        .with("topic", letter.topic())
                        .with("headers", letter.headers().values())
                        .with("attempts", letter.attempts())
                        .with("sentAt", letter.sentAt())
                        .with("cause", cause(letter.reason(), letter.lastError()))
                        .with("reason", letter.reason())
                        .with("lastError", letter.lastError())
                        .with("diedAt", letter.diedAt()),
                in,
                letter.payload());
    }

    /** Returns the text by which dead letters are grouped. */
    static String cause(String reason, String lastError) {
        return lastError.isEmpty() ? reason : lastError;
    }

    static Row causes(Inquiry in) {
        Map<String, List<DeadLetterCause>> groups =
                in.queues().deadLetters(in.text("queue")).stream()
                        .map(QueueAdministration.Letter::cause)
                        .collect(
                                Collectors.groupingBy(one -> cause(one.reason(), one.lastError())));
        return CAUSES.page(
                in,
                groups.entrySet().stream().map(group -> group(group.getKey(), group.getValue())),
                List.of());
    }

    private static Row group(String cause, List<DeadLetterCause> letters) {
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
