package io.mpreg.engine.admin.resource;

import io.mpreg.engine.admin.backup.BackupResource;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MetricHistory;
import io.mpreg.engine.admin.inquiry.RouteTable;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.admin.spi.EffectiveSetting;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.wire.federation.FederationForms.BreakerAction;
import io.mpreg.wire.transaction.BranchForms;
import io.mpreg.wire.transaction.TransactionForms;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * The handler of each route of the OpenAPI document, and the member on which it runs. Immutable.
 */
public final class Routes {
    private final RouteTable table;

    /**
     * Builds the table, and answers other members from now on.
     *
     * @param onRefusal counts a request for which there is no room
     */
    public Routes(
            LocalNode node,
            MetricHistory history,
            Platform platform,
            Scheduler workers,
            Path data,
            List<EffectiveSetting> configuration,
            Row document,
            Row messagingDocument,
            BackupResource backups,
            Runnable onRefusal) {
        MemberSteps steps = new MemberSteps(node);
        table = new RouteTable(steps);
        table.add("GET /openapi.json", in -> document);
        table.add("GET /messaging/openapi.json", in -> messagingDocument);

        NodeResource nodes =
                new NodeResource(steps, history, platform.clock(), data, configuration);
        table.add("GET /me", nodes::me);
        table.add("GET /overview", nodes::overview);
        table.add("GET /nodes", nodes::list);
        table.addAt("GET /nodes/{node}/configuration", in -> in.text("node"), nodes::settings);
        table.add("DELETE /nodes/{node}", ClusterResource::forget);
        DrainResource.addTo(table, platform);
        JvmResource.addTo(table);
        table.add("GET /cluster/registry", ClusterResource::registry);
        table.add("POST /cluster/recover", ClusterResource::recover);
        table.add("GET /safe-to-stop", ClusterResource::safeToStop);
        table.add("GET /replicas", ClusterResource.replicas(steps));
        table.add("POST /replicas/place", ClusterResource::place);
        table.add("POST /replicas/replace", ClusterResource::replace);
        table.add("POST /replicas/rebalance", ClusterResource::rebalance);

        HealthResource health = new HealthResource(steps);
        EventResource events = new EventResource(platform.clock());
        table.add("GET /health", health::ofCluster);
        table.add("GET /diagnosis", new DiagnosisResource(steps, platform.clock())::get);
        table.add("GET /alerts", EventResource::alerts);
        ApplicationResource.addTo(table, steps);
        ForgottenResource.addTo(table);
        table.add("GET /timeline", EventResource::timeline);
        table.add("GET /events", events::search);
        table.add("GET /pairs", EventResource::pairs);

        ConsumerResource consumers = new ConsumerResource(steps);
        QueueResource queues = new QueueResource(steps, history, consumers);
        table.add("GET /queues", queues::list);
        table.add("GET /queues/{queue}", queues::get);
        table.add("PUT /queues/{queue}", queues::put);
        table.add("PATCH /queues/{queue}", queues::patch);
        table.add("POST /queues/{queue}/diff", QueueResource::diff);
        addAtQueue("DELETE /queues/{queue}", queues::delete);
        table.add("POST /queues/{queue}/pause", in -> QueueResource.setPaused(in, true));
        table.add("POST /queues/{queue}/resume", in -> QueueResource.setPaused(in, false));
        table.add("POST /queues/{queue}/bind", QueueResource::bind);
        table.add("POST /queues/{queue}/unbind", QueueResource::unbind);
        table.add("GET /queues/{queue}/consumers", consumers::list);
        addAtQueue("DELETE /queues/{queue}/consumers/{consumer}", ConsumerResource::disconnect);

        PollResource.addTo(table, platform, workers);
        ReceiptResource.addTo(table, steps);

        HoldResource holds = new HoldResource(steps);
        table.add("GET /queues/{queue}/holds", holds::list);
        table.add("POST /queues/{queue}/holds/{transaction}/commit", holds::commit);
        table.add("POST /queues/{queue}/holds/{transaction}/rollback", holds::rollBack);

        addAtQueue("GET /queues/{queue}/stream", StreamResource::read);
        table.add("POST /queues/{queue}/groups/seek", StreamResource::seek);
        table.add("POST /queues/{queue}/groups/redeliver", RedeliveryResource::redeliver);
        table.add("POST /queues/{queue}/groups/delete", StreamResource::deleteGroup);

        TaskResource tasks = new TaskResource(platform);
        table.add("POST /queues/{queue}/messages", MessageResource::send);
        table.add("DELETE /queues/{queue}/messages", MessageResource::purge);
        addSearchAtQueue("GET /queues/{queue}/messages", MessageResource::list);
        addAtQueue("POST /queues/{queue}/messages/move", tasks::move);
        RepairResource.addTo(table, steps, QueueResource::holder);
        table.add(
                "GET /messages",
                new MessageSearch(
                                steps,
                                QueueResource::holder,
                                MessageResource::list,
                                platform.clock())
                        ::search);
        addSearchAtQueue("GET /queues/{queue}/dead-letters", MessageResource::dead);
        addAtQueue("GET /queues/{queue}/dead-letters/causes", MessageResource::causes);
        addAtQueue("POST /queues/{queue}/dead-letters/redrive", in -> tasks.start(in, "redrive"));
        addAtQueue("POST /queues/{queue}/dead-letters/move", in -> tasks.start(in, "move"));
        addAtQueue("POST /queues/{queue}/dead-letters/discard", in -> tasks.start(in, "discard"));
        table.addList("GET /tasks", TaskResource.TASKS, tasks::own);
        table.addAt("GET /tasks/{task}", TaskResource::holder, tasks::get);
        table.addAt("DELETE /tasks/{task}", TaskResource::holder, tasks::cancel);

        TransactionResource transactions = new TransactionResource(steps);
        table.addList("GET /transactions", TransactionResource.UNDECIDED, TransactionResource::own);
        table.addAt(
                "GET /transactions/{transaction}/operations",
                in -> transactions.holder(in, TransactionForms.GET),
                TransactionResource::operations);
        table.addAt(
                "POST /transactions/{transaction}/commit",
                in -> transactions.holder(in, TransactionForms.COMMIT),
                TransactionResource::commit);
        table.addAt(
                "POST /transactions/{transaction}/rollback",
                in -> transactions.holder(in, TransactionForms.ROLLBACK),
                TransactionResource::rollback);

        BranchResource branches = new BranchResource(steps);
        table.addList("GET /branches", BranchResource.BRANCHES, BranchResource::own);
        table.addAt(
                "POST /branches/{transaction}/commit",
                in -> branches.holder(in, TransactionForms.COMMIT),
                TransactionResource::commit);
        table.addAt(
                "POST /branches/{transaction}/rollback",
                in -> branches.holder(in, TransactionForms.ROLLBACK),
                TransactionResource::rollback);
        table.addAt(
                "DELETE /branches/{transaction}",
                in -> branches.holder(in, BranchForms.FORGET),
                BranchResource::forget);

        table.add("POST /declarations", DeclarationResource::put);
        table.add("POST /declarations/remove", DeclarationResource::remove);

        table.add("GET /topics/{topic}/receivers", TopicResource::explain);
        table.add("POST /topics/{topic}/messages", TopicResource::publish);
        table.addList(
                "GET /subscriptions", TopicResource.SUBSCRIPTIONS, TopicResource::subscriptions);
        table.addList("GET /drops", TopicResource.DROPS, TopicResource::drops);

        CallResource calls = new CallResource(steps, history);
        table.add("GET /functions", calls::functions);
        table.add("POST /functions/{function}/call", FunctionResource::call);
        table.addList("GET /calls", CallResource.CALLS, CallResource::ownCalls);
        table.add("GET /calls/{id}", calls::graph);
        table.add("DELETE /calls/{id}", CallResource::cancel);

        table.add("GET /workflows", WorkflowResource::list);
        table.add("POST /workflows", WorkflowResource::submit);
        table.add("GET /workflows/{workflow}", WorkflowResource::get);
        table.add("GET /workflows/{workflow}/result", WorkflowResource::result);
        table.add("POST /workflows/{workflow}/retry", WorkflowResource::retry);
        table.add("POST /workflows/{workflow}/signal", WorkflowResource::signal);
        table.add("POST /workflows/{workflow}/skip", WorkflowResource::skip);
        table.add("POST /workflows/{workflow}/decide", WorkflowResource::decide);
        table.add("POST /workflow-decisions", WorkflowResource::decideAll);
        table.add("POST /workflows/{workflow}/cancel", WorkflowResource::cancel);

        RegionResource regions = new RegionResource(steps, history);
        table.add("GET /regions", regions::list);
        table.add("GET /regions/{region}", RegionResource::settings);
        table.add("GET /regions/{region}/entries", RegionResource::keys);
        table.add("GET /regions/{region}/entries/{key}", regions::entry);
        table.add("POST /regions/{region}/invalidate", RegionResource::invalidate);

        LockResource locks = new LockResource(onRefusal);
        table.add("GET /locks", LockResource::list);
        table.add("GET /locks/{lock}", LockResource::get);
        table.add("POST /locks/{lock}/acquire", locks::acquire);
        table.add("POST /locks/{lock}/revoke", LockResource::revoke);
        table.add("POST /leases/renew", LockResource::renew);
        table.add("POST /leases/release", LockResource::release);

        table.add("GET /counters", CounterResource::list);
        table.add("GET /counters/{counter}", CounterResource::get);
        table.add("POST /counters/{counter}/add", CounterResource::add);
        table.add("DELETE /counters/{counter}", CounterResource::remove);
        backups.addTo(table, steps);

        table.add("GET /schedules", ScheduleResource::list);
        table.add("GET /schedules/{schedule}", ScheduleResource::get);
        table.add("PUT /schedules/{schedule}", ScheduleResource::put);
        table.add("DELETE /schedules/{schedule}", ScheduleResource::remove);
        table.add("POST /schedules/{schedule}/pause", ScheduleResource::pause);
        table.add("POST /schedules/{schedule}/resume", ScheduleResource::resume);
        table.add("POST /schedules/{schedule}/run", ScheduleResource::run);
        DefinitionsResource.addTo(table, steps);

        AccessResource.addTo(table);

        ConnectionResource connections = new ConnectionResource(steps);
        table.addList("GET /sessions", ConnectionResource.SESSIONS, ConnectionResource::sessions);
        table.add("DELETE /sessions", ConnectionResource::end);
        table.add("DELETE /sessions/{session}", ConnectionResource::end);
        table.add("GET /links", ConnectionResource::links);
        table.add("GET /federation/plan", ConnectionResource::plan);
        table.addList("GET /breakers", ConnectionResource.BREAKERS, ConnectionResource::breakers);
        table.addAt(
                "POST /breakers/{breaker}/open",
                connections::holder,
                in -> ConnectionResource.change(in, BreakerAction.OPEN));
        table.addAt(
                "POST /breakers/{breaker}/reset",
                connections::holder,
                in -> ConnectionResource.change(in, BreakerAction.RESET));

        TrafficResource.addTo(table, steps);
        steps.serve(platform.workers());
    }

    /** Answers a request for a route, such as {@code PUT /queues/{queue}}. */
    public Row answer(String route, Inquiry in) {
        return table.answer(route, in);
    }

    private void addAtQueue(String route, Function<Inquiry, Row> handler) {
        table.addAt(route, QueueResource::holder, handler);
    }

    private void addSearchAtQueue(String route, Function<Inquiry, Row> handler) {
        table.addAt(
                route,
                in -> {
                    WantedValues.requireHeeded(in);
                    return QueueResource.holder(in);
                },
                handler);
    }
}
