package io.mpreg.engine.admin.resource;

import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.pubsub.spi.Drop;
import io.mpreg.engine.pubsub.spi.SubscriptionView;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.route.RouteForms;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Topics, subscriptions and dropped messages. */
final class TopicResource {
    static final Paging SUBSCRIPTIONS =
            Paging.by("subscription", "subscription", "node", "application", "address")
                    .searching("patterns", "group", "application", "address", "user");
    static final Paging DROPS =
            Paging.by("-droppedAt", "messageId", "subscription", "node")
                    .searching("topic", "subscription", "reason");

    private TopicResource() {}

    static Row explain(Inquiry in) {
        return in.reply(RouteForms.EXPLAIN, in.detached()::explain);
    }

    static Row publish(Inquiry in) {
        return Row.of(IdempotencyKey.ofPublication(in).perform("publish", in.detached()::publish));
    }

    static Stream<Row> subscriptions(Inquiry in) {
        in.permissions().authorize(Action.MONITOR, Permissions.OTHERS);
        Predicate<String> allowed = pattern -> in.permissions().allows(Action.SUBSCRIBE, pattern);
        return in.node()
                .exchange()
                .subscriptionViews()
                .filter(view -> patterns(view).stream().allMatch(allowed))
                .map(view -> row(view).with("node", in.nodeId()));
    }

    private static List<String> patterns(SubscriptionView view) {
        return view.terms().patterns().patterns().stream().map(TopicPattern::value).toList();
    }

    private static Row row(SubscriptionView view) {
        Row row =
                new Row()
                        .with("subscription", view.id())
                        .with("patterns", patterns(view))
                        .with("filter", view.terms().filter().headers())
                        .with("group", view.terms().group())
                        .with("onSlow", view.terms().onSlow())
                        .with("attached", view.attached())
                        .with("persistent", view.persistent())
                        .with("application", view.application())
                        .with("address", view.address())
                        .with("user", view.user())
                        .with("pending", view.pending())
                        .with("pendingBytes", view.pendingBytes());
        return view.terms()
                .filter()
                .selector()
                .optionalText()
                .map(text -> row.with("selector", text))
                .orElse(row);
    }

    static Stream<Row> drops(Inquiry in) {
        in.permissions().authorize(Action.MONITOR, Permissions.OTHERS);
        return in.node().exchange().drops().stream()
                .filter(drop -> in.permissions().allows(Action.SUBSCRIBE, drop.topic()))
                .map(drop -> row(drop).with("node", in.nodeId()));
    }

    private static Row row(Drop drop) {
        return new Row()
                .with("messageId", drop.messageId().toString())
                .with("topic", drop.topic())
                .with("subscription", drop.subscription())
                .with("reason", drop.reason())
                .with("explanation", drop.reason().text())
                .with("droppedAt", Instant.ofEpochMilli(drop.millis()));
    }
}
