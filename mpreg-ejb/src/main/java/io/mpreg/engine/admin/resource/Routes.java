package io.mpreg.engine.admin.resource;

import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.MetricHistory;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.admin.spi.EffectiveSetting;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.time.Platform;
import io.mpreg.wire.federation.FederationForms.BreakerAction;
import io.mpreg.wire.transaction.BranchForms;
import io.mpreg.wire.transaction.TransactionForms;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The handler of each route of the OpenAPI document, and the member on which it runs. Immutable.
 */
public final class Routes {
    private final Map<String, Function<Inquiry, Row>> handlers = new HashMap<>();
    private final MemberSteps steps;

    /**
     * Builds the table, and answers other members from now on.
     *
     * @param onRefusal counts a request for which there is no room
     */
    public Routes(
            LocalNode node,
            MetricHistory history,
            Platform platform,
            Path data,
            List<EffectiveSetting> configuration,
            Row document,
            Runnable onRefusal) {
        steps = new MemberSteps(node);
        add("GET /openapi.json", in -> document);

        NodeResource nodes =
                new NodeResource(steps, history, platform.clock(), data, configuration);
        add("GET /me", nodes::me);
        add("GET /overview", nodes::overview);
        add("GET /nodes", nodes::list);
        addAt("GET /nodes/{node}/configuration", in -> in.text("node"), nodes::settings);
        add("DELETE /nodes/{node}", ClusterResource::forget);
        add("GET /cluster/registry", ClusterResource::registry);
        add("POST /cluster/recover", ClusterResource::recover);
        add("GET /safe-to-stop", ClusterResource::safeToStop);
        add("GET /replicas", ClusterResource::replicas);
        add("POST /replicas/place", ClusterResource::place);
        add("POST /replicas/replace", ClusterResource::replace);
        add("POST /replicas/rebalance", ClusterResource::rebalance);

        HealthResource health = new HealthResource(steps);
        EventResource events = new EventResource(platform.clock());
        add("GET /health", health::ofCluster);
        add("GET /alerts", EventResource::alerts);
        add("GET /timeline", EventResource::timeline);
        add("GET /events", events::search);
        add("GET /pairs", EventResource::pairs);

        ConsumerResource consumers = new ConsumerResource(steps);
        QueueResource queues = new QueueResource(steps, history, consumers);
        add("GET /queues", queues::list);
        add("GET /queues/{queue}", queues::get);
        add("PUT /queues/{queue}", queues::put);
        add("PATCH /queues/{queue}", queues::patch);
        addAtQueue("DELETE /queues/{queue}", queues::delete);
        add("POST /queues/{queue}/pause", in -> QueueResource.setPaused(in, true));
        add("POST /queues/{queue}/resume", in -> QueueResource.setPaused(in, false));
        add("POST /queues/{queue}/bind", QueueResource::bind);
        add("POST /queues/{queue}/unbind", QueueResource::unbind);
        add("GET /queues/{queue}/consumers", consumers::list);
        addAtQueue("DELETE /queues/{queue}/consumers/{consumer}", ConsumerResource::disconnect);

        HoldResource holds = new HoldResource(steps);
        add("GET /queues/{queue}/holds", holds::list);
        add("POST /queues/{queue}/holds/{transaction}/commit", holds::commit);
        add("POST /queues/{queue}/holds/{transaction}/rollback", holds::rollBack);

        addAtQueue("GET /queues/{queue}/stream", StreamResource::read);
        add("POST /queues/{queue}/groups/seek", StreamResource::seek);
        add("POST /queues/{queue}/groups/delete", StreamResource::deleteGroup);

        TaskResource tasks = new TaskResource(platform);
        add("POST /queues/{queue}/messages", MessageResource::send);
        add("DELETE /queues/{queue}/messages", MessageResource::purge);
        addAtQueue("GET /queues/{queue}/messages", MessageResource::waiting);
        addAtQueue("GET /queues/{queue}/dead-letters", MessageResource::dead);
        addAtQueue("GET /queues/{queue}/dead-letters/causes", MessageResource::causes);
        addAtQueue("POST /queues/{queue}/dead-letters/redrive", in -> tasks.start(in, "redrive"));
        addAtQueue("POST /queues/{queue}/dead-letters/move", in -> tasks.start(in, "move"));
        addAtQueue("POST /queues/{queue}/dead-letters/discard", in -> tasks.start(in, "discard"));
        addList("GET /tasks", TaskResource.TASKS, tasks::own);
        addAt("GET /tasks/{task}", TaskResource::holder, tasks::get);
        addAt("DELETE /tasks/{task}", TaskResource::holder, tasks::cancel);

        TransactionResource transactions = new TransactionResource(steps);
        addList("GET /transactions", TransactionResource.UNDECIDED, TransactionResource::own);
        addAt(
                "POST /transactions/{transaction}/commit",
                in -> transactions.holder(in, TransactionForms.COMMIT),
                TransactionResource::commit);
        addAt(
                "POST /transactions/{transaction}/rollback",
                in -> transactions.holder(in, TransactionForms.ROLLBACK),
                TransactionResource::rollback);

        BranchResource branches = new BranchResource(steps);
        addList("GET /branches", BranchResource.BRANCHES, BranchResource::own);
        addAt(
                "POST /branches/{transaction}/commit",
                in -> branches.holder(in, TransactionForms.COMMIT),
                TransactionResource::commit);
        addAt(
                "POST /branches/{transaction}/rollback",
                in -> branches.holder(in, TransactionForms.ROLLBACK),
                TransactionResource::rollback);
        addAt(
                "DELETE /branches/{transaction}",
                in -> branches.holder(in, BranchForms.FORGET),
                BranchResource::forget);

        add("GET /topics/{topic}/receivers", TopicResource::explain);
        add("POST /topics/{topic}/messages", TopicResource::publish);
        addList("GET /subscriptions", TopicResource.SUBSCRIPTIONS, TopicResource::subscriptions);
        addList("GET /drops", TopicResource.DROPS, TopicResource::drops);

        CallResource calls = new CallResource(steps, history);
        add("GET /functions", calls::functions);
        addList("GET /calls", CallResource.CALLS, CallResource::ownCalls);
        add("GET /calls/{id}", calls::graph);
        add("DELETE /calls/{id}", CallResource::cancel);

        add("GET /workflows", WorkflowResource::list);
        add("POST /workflows", WorkflowResource::submit);
        add("GET /workflows/{workflow}", WorkflowResource::get);
        add("GET /workflows/{workflow}/result", WorkflowResource::result);
        add("POST /workflows/{workflow}/retry", WorkflowResource::retry);
        add("POST /workflows/{workflow}/skip", WorkflowResource::skip);
        add("POST /workflows/{workflow}/cancel", WorkflowResource::cancel);

        RegionResource regions = new RegionResource(steps, history);
        add("GET /regions", regions::list);
        add("GET /regions/{region}", RegionResource::settings);
        add("GET /regions/{region}/entries", RegionResource::keys);
        add("GET /regions/{region}/entries/{key}", regions::entry);
        add("POST /regions/{region}/invalidate", RegionResource::invalidate);

        LockResource locks = new LockResource(onRefusal);
        add("GET /locks", LockResource::list);
        add("GET /locks/{lock}", LockResource::get);
        add("POST /locks/{lock}/acquire", locks::acquire);
        add("POST /locks/{lock}/revoke", LockResource::revoke);
        add("POST /leases/renew", LockResource::renew);
        add("POST /leases/release", LockResource::release);

        add("GET /counters", CounterResource::list);
        add("GET /counters/{counter}", CounterResource::get);
        add("POST /counters/{counter}/add", CounterResource::add);
        add("DELETE /counters/{counter}", CounterResource::remove);

        add("GET /schedules", ScheduleResource::list);
        add("GET /schedules/{schedule}", ScheduleResource::get);
        add("PUT /schedules/{schedule}", ScheduleResource::put);
        add("DELETE /schedules/{schedule}", ScheduleResource::remove);
        add("POST /schedules/{schedule}/pause", ScheduleResource::pause);
        add("POST /schedules/{schedule}/resume", ScheduleResource::resume);
        add("POST /schedules/{schedule}/run", ScheduleResource::run);

        ConnectionResource connections = new ConnectionResource(steps);
        addList("GET /sessions", ConnectionResource.SESSIONS, ConnectionResource::sessions);
        add("DELETE /sessions", ConnectionResource::end);
        add("DELETE /sessions/{session}", ConnectionResource::end);
        add("GET /links", ConnectionResource::links);
        add("GET /federation/plan", ConnectionResource::plan);
        addList("GET /breakers", ConnectionResource.BREAKERS, ConnectionResource::breakers);
        addAt(
                "POST /breakers/{breaker}/open",
                connections::holder,
                in -> ConnectionResource.change(in, BreakerAction.OPEN));
        addAt(
                "POST /breakers/{breaker}/reset",
                connections::holder,
                in -> ConnectionResource.change(in, BreakerAction.RESET));

        steps.serve(platform.workers());
    }

    /** Answers a request for a route, such as {@code PUT /queues/{queue}}. */
    public Row answer(String route, Inquiry in) {
        return Objects.requireNonNull(handlers.get(route), route).apply(in);
    }

    /** Adds a route that runs on the node that took the request. */
    private void add(String route, Function<Inquiry, Row> handler) {
        handlers.put(route, handler);
    }

    /** Adds a route that runs on the member that a function names. */
    private void addAt(
            String route, Function<Inquiry, String> place, Function<Inquiry, Row> handler) {
        Step<Row> step = steps.add(route, Row.TYPE, handler);
        add(route, in -> step.at(place.apply(in), in));
    }

    private void addAtQueue(String route, Function<Inquiry, Row> handler) {
        addAt(route, QueueResource::holder, handler);
    }

    /** Adds a list to which each member contributes its own rows. */
    private void addList(String route, Paging paging, Function<Inquiry, Stream<Row>> own) {
        add(route, paging.across(steps, route, own));
    }
}
