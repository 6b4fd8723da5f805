package io.mpreg.engine.admin.resource;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.RouteTable;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.gate.PrincipalHeader;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.queue.spi.client.Standstill;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.queue.MessageForms;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The reason for which a queue stands, and the removal, release and edit of single messages. */
final class RepairResource {
    private RepairResource() {}

    /** Adds the routes, given the function that names the member which has a request's queue. */
    static void addTo(RouteTable table, MemberSteps steps, Function<Inquiry, String> holder) {
        MemberSteps.Step<Row> why =
                steps.add(
                        "why",
                        Row.TYPE,
                        in ->
                                row(in, in.queues().messages().why(in.text("queue")))
                                        .with("node", in.nodeId()));
        table.add(
                "GET /queues/{queue}/why", in -> orNoOwner(in, () -> why.at(holder.apply(in), in)));
        table.add("POST /queues/{queue}/messages/remove", RepairResource::remove);
        table.addAt("POST /queues/{queue}/messages/release", holder, RepairResource::release);
        table.addAt("POST /queues/{queue}/messages/retry", holder, RepairResource::retry);
        table.addAt("POST /queues/{queue}/messages/reject", holder, RepairResource::reject);
        table.addAt("POST /queues/{queue}/messages/edit", holder, RepairResource::edit);
    }

    private static Row orNoOwner(Inquiry in, Supplier<Row> atOwner) {
        try {
            NameGrammar.checkQueue(in.text("queue"));
            in.queues().messages().checkOwner(in.text("queue"));
            return atOwner.get();
        } catch (MpregException e) {
            if (e.code() != ErrorCode.UNAVAILABLE) {
                throw e;
            }
            String text = String.valueOf(e.getMessage());
            return row(
                    in,
                    new Standstill(
                            Standstill.Reason.NO_OWNER,
                            true,
                            Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".",
                            Optional.empty(),
                            Optional.empty()));
        }
    }

    private static Row row(Inquiry in, Standstill why) {
        return new Row()
                .with("queue", in.text("queue"))
                .with("reason", why.reason())
                .with("stands", why.stands())
                .with("text", why.text())
                .with("group", why.group())
                .with(
                        "message",
                        why.message()
                                .map(
                                        copy ->
                                                CopyRows.addTo(
                                                        new Row()
                                                                .with(
                                                                        "messageId",
                                                                        copy.id().toString()),
                                                        copy)));
    }

    private static Row remove(Inquiry in) {
        return in.reply(
                MessageForms.REMOVE,
                named -> in.client().queues().remove(named.queue(), named.messageIds()));
    }

    private static Row release(Inquiry in) {
        List<Ulid> released =
                in.perform(
                        MessageForms.REMOVE,
                        named -> in.queues().messages().release(named.queue(), named.messageIds()));
        return new Row().with("released", released.stream().map(Ulid::toString).toList());
    }

    private static Row reject(Inquiry in) {
        List<Ulid> rejected =
                in.perform(
                        MessageForms.REMOVE,
                        named -> in.queues().messages().reject(named.queue(), named.messageIds()));
        return new Row().with("rejected", rejected.stream().map(Ulid::toString).toList());
    }

    private static Row retry(Inquiry in) {
        return new Row().with("retried", in.queues().messages().retry(in.text("queue")));
    }

    private static Row edit(Inquiry in) {
        Fields given = in.given();
        Ulid id =
                given.optionalUlid("messageId")
                        .orElseThrow(
                                () -> MpregRequestException.field("messageId", "it is missing"));
        Map<String, String> set = given.headers().values();
        List<String> unset = given.texts("removeHeaders");
        Optional<Payload> payload =
                given.fields().containsKey("payload")
                        ? Optional.of(payload(given))
                        : Optional.empty();
        if (payload.isEmpty() && set.isEmpty() && unset.isEmpty()) {
            throw MpregRequestException.field(
                    "payload", "give it, headers or removeHeaders; nothing else can be edited");
        }
        if (Stream.concat(set.keySet().stream(), unset.stream())
                .anyMatch(PrincipalHeader::isReserved)) {
            throw MpregRequestException.field("headers", "the node names the sender and its roles");
        }
        MessageState state =
                in.queues()
                        .messages()
                        .edit(
                                in.text("queue"),
                                id,
                                present -> {
                                    Map<String, String> all = new HashMap<>(present.values());
                                    unset.forEach(all::remove);
                                    all.putAll(set);
                                    return new Headers(all);
                                },
                                payload);
        return new Row().with("messageId", id.toString()).with("state", state.word());
    }

    private static Payload payload(Fields given) {
        return given.has("contentType")
                ? new Payload(
                        given.text("contentType"), textOf(given).getBytes(StandardCharsets.UTF_8))
                : given.payload("payload");
    }

    private static String textOf(Fields given) {
        Payload json = given.payload("payload");
        if (!given.text("contentType").equals(Payload.JSON)
                && json.isJson()
                && Json.parse(json.bytes()) instanceof String text) {
            return text;
        }
        throw MpregRequestException.field(
                "contentType", "it is for a payload that is a text, and is not JSON");
    }
}
