package io.mpreg.engine.admin.resource;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.queue.StreamRedelivery.Outcome;
import io.mpreg.engine.queue.StreamRedelivery.Page;
import io.mpreg.engine.queue.StreamRedelivery.Settled;
import io.mpreg.engine.queue.StreamRedelivery.Wanted;
import io.mpreg.wire.Fields;
import io.mpreg.wire.queue.StreamForms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The redelivery of a range of a stream to one group, a page for each request. */
final class RedeliveryResource {

    private RedeliveryResource() {}

    static Row redeliver(Inquiry in) {
        Fields given = in.given();
        String stream = in.text("queue");
        String group = given.text("group", "");
        long before = given.has("before") ? given.whole("before") : Long.MAX_VALUE;
        Set<String> ids = given.has("ids") ? Set.copyOf(given.texts("ids")) : null;
        Page page = in.queues().settled(stream, group, StreamForms.POSITION.read(given, "from"));
        List<Settled> chosen =
                page.messages().stream()
                        .filter(one -> one.offset() < before)
                        .filter(one -> ids == null || ids.contains(one.id().toString()))
                        .toList();
        long next = Math.min(page.next(), before);
        if (chosen.isEmpty() || given.flag("dryRun", false)) {
            return reply(chosen, next);
        }
        List<Wanted> wanted =
                chosen.stream()
                        .map(one -> new Wanted(one.id(), Optional.of(one.offset()), page.epoch()))
                        .toList();
        List<Outcome> outcomes = in.queues().redeliver(stream, group, wanted);
        if (outcomes.contains(Outcome.MOVED)) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "the group has had a seek or a purge during the redelivery, or was deleted");
        }
        List<Settled> stored = new ArrayList<>();
        for (int i = 0; i < outcomes.size(); i++) {
            if (outcomes.get(i) == Outcome.STORED) {
                stored.add(chosen.get(i));
            }
        }
        boolean refused = outcomes.size() < chosen.size();
        return reply(stored, refused ? chosen.get(outcomes.size()).offset() : next);
    }

    private static Row reply(List<Settled> messages, long next) {
        return new Row()
                .with("messages", messages.stream().map(RedeliveryResource::row).toList())
                .with("next", next);
    }

    private static Row row(Settled message) {
        return new Row()
                .with("id", message.id().toString())
                .with("offset", message.offset())
                .with("orderingKey", message.orderingKey());
    }
}
