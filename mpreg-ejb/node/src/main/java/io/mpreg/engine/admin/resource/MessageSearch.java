package io.mpreg.engine.admin.resource;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.transport.SizeEstimate;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The search for messages in all states of all queues. A request takes the queues by name, asks the
 * owner of each, and ends after a bounded amount of work. Its cursor goes on from there.
 */
final class MessageSearch {
    private static final List<MessageState> ORDER =
            List.of(
                    MessageState.UNACKED,
                    MessageState.DELAYED,
                    MessageState.READY,
                    MessageState.DEAD);

    /** The time after which a request begins no further queue. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final int MAX_BYTES = 1 << 20;

    private final MemberSteps.Step<Row> step;
    private final Function<Inquiry, String> holder;
    private final Clock clock;

    /**
     * Declares the search.
     *
     * @param listing lists one state of one queue at its owner
     */
    MessageSearch(
            MemberSteps steps,
            Function<Inquiry, String> holder,
            Function<Inquiry, Row> listing,
            Clock clock) {
        this.step = steps.add("search queue", Row.TYPE, in -> inQueue(in, listing));
        this.holder = holder;
        this.clock = clock;
    }

    /** A position: the state by its index, the cursor within that, and the queue. */
    private record Place(int state, String cursor, String queue) {
        static Place of(String text) {
            if (text.isEmpty()) {
                return new Place(0, "", "");
            }
            String[] parts = text.split("~", 3);
            if (parts.length != 3 || !parts[0].matches("[0-3]")) {
                throw MpregRequestException.field("cursor", "it was not returned by this search");
            }
            return new Place(Integer.parseInt(parts[0]), parts[1], parts[2]);
        }

        String text() {
            return state + "~" + cursor + "~" + queue;
        }
    }

    /** Returns a page of the matches in the queues that the caller may browse. */
    Row search(Inquiry in) {
        if (in.text("filter").isBlank()
                && in.text("messageId").isEmpty()
                && WantedValues.of(in).isEmpty()) {
            throw MpregRequestException.field("filter", "give it or messageId");
        }
        WantedValues.requireHeeded(in);
        Place from = Place.of(in.text("cursor"));
        int limit = Paging.limit(in, Paging.SIZE);
        Predicate<String> named = Paging.filter(in.about(Map.of("filter", in.text("queues"))));
        long end = clock.nanos() + PATIENCE.toNanos();
        List<Row> items = new ArrayList<>();
        List<String> unanswered = new ArrayList<>();
        Optional<String> cursor = Optional.empty();
        for (Iterator<String> queues =
                        in.client().queues().list().stream()
                                .filter(
                                        name ->
                                                name.compareTo(from.queue) >= 0
                                                        && named.test(name)
                                                        && in.permissions()
                                                                .reads(Action.BROWSE, name))
                                .iterator();
                cursor.isEmpty() && queues.hasNext(); ) {
            String queue = queues.next();
            Place start = queue.equals(from.queue) ? from : new Place(0, "", queue);
            if (items.size() >= limit
                    || SizeEstimate.of(items) > MAX_BYTES
                    || clock.nanos() - end > 0) {
                cursor = Optional.of(start.text());
                break;
            }
            Inquiry part =
                    in.about(
                            Row.of(in.given().fields())
                                    .with("queue", queue)
                                    .with("cursor", start.text())
                                    .with("limit", (long) limit - items.size()));
            try {
                in.queues().messages().checkOwner(queue);
                Fields page = Fields.of(step.at(holder.apply(part), part));
                page.items("items").forEach(item -> items.add(Row.of(item)));
                cursor = page.optionalText("cursor");
            } catch (MpregException e) {
                if (e.code() == ErrorCode.BAD_REQUEST) {
                    throw e;
                } else if (e.code() != ErrorCode.NOT_FOUND) {
                    unanswered.add(queue);
                }
            }
        }
        return new Row().with("items", items).with("cursor", cursor).with("unanswered", unanswered);
    }

    private static Row inQueue(Inquiry in, Function<Inquiry, Row> listing) {
        Place from = Place.of(in.text("cursor"));
        long limit = in.given().whole("limit");
        List<Row> items = new ArrayList<>();
        Row found = new Row().with("items", items);
        for (int state = from.state; state < ORDER.size(); state++) {
            if (items.size() >= limit) {
                return found.with("cursor", new Place(state, "", from.queue).text());
            }
            Row query =
                    new Row()
                            .withFrom(
                                    in.given().fields(),
                                    "queue",
                                    "filter",
                                    "messageId",
                                    "payload",
                                    WantedValues.PARAMETER)
                            .with("state", ORDER.get(state).word())
                            .with("limit", limit - items.size())
                            .with(
                                    "cursor",
                                    state == from.state && !from.cursor.isEmpty()
                                            ? from.cursor
                                            : null);
            Fields page = Fields.of(listing.apply(in.about(query)));
            page.items("items").forEach(item -> items.add(Row.of(item).with("queue", from.queue)));
            if (page.has("cursor")) {
                return found.with(
                        "cursor", new Place(state, page.text("cursor"), from.queue).text());
            }
        }
        return found;
    }
}
