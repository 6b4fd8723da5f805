package io.mpreg.bench;

import io.mpreg.bench.backup.BackupWorkload;
import io.mpreg.bench.beans.BeansWorkload;
import io.mpreg.bench.database.DatabaseWorkload;
import io.mpreg.bench.federation.FederationWorkload;
import io.mpreg.bench.footprint.FootprintWorkload;
import io.mpreg.bench.jms.JmsWorkload;
import io.mpreg.bench.pubsub.SocketWorkload;
import io.mpreg.bench.queue.OverloadWorkload;
import io.mpreg.bench.queue.QueueWorkload;
import io.mpreg.bench.queue.ReplicatedQueueWorkload;
import io.mpreg.bench.router.RouterWorkload;
import io.mpreg.bench.rpc.CallWorkload;
import io.mpreg.bench.server.StartMode;
import io.mpreg.bench.sessions.SessionsWorkload;
import io.mpreg.bench.slow.SlowWorkload;
import io.mpreg.bench.stream.StreamWorkload;
import io.mpreg.faults.cluster.ClusterFaultsWorkload;
import io.mpreg.faults.cluster.FaultsWorkload;
import io.mpreg.faults.cluster.ReplicatedKillWorkload;
import io.mpreg.faults.federation.CutsWorkload;
import io.mpreg.faults.fuzz.FuzzWorkload;
import io.mpreg.faults.kill.KillWorkload;
import io.mpreg.faults.ledger.LedgerWorkload;
import io.mpreg.faults.pubsub.SeamWorkload;
import io.mpreg.faults.redeploy.RedeployWorkload;
import io.mpreg.faults.restart.RestartWorkload;
import io.mpreg.faults.saga.SagasWorkload;
import io.mpreg.faults.scenario.ScenariosWorkload;
import io.mpreg.faults.scenario.UpgradeWorkload;
import io.mpreg.faults.transactions.RollbackWorkload;
import io.mpreg.faults.xa.JmsKillWorkload;
import java.util.List;
import java.util.stream.Collectors;

/** The catalog of workloads. */
public final class Workloads {

    /** The measurements and then the checks, in the order in which {@code all} runs them. */
    public static final List<WorkloadSpec> ALL =
            List.of(
                    WorkloadSpec.of("database", DatabaseWorkload::new)
                            .on("liberty", StartMode.BRIEF)
                            .beside("db-scheduler floor dbos")
                            .takes("rounds seconds warm-up nodes parts senders port mpreg.*"),
                    WorkloadSpec.of("beans", BeansWorkload::new)
                            .on("liberty", StartMode.BRIEF)
                            .beside("hazelcast infinispan vertx broker")
                            .takes("rounds seconds warm-up parts senders tail port mpreg.*"),
                    WorkloadSpec.of("pubsub", SocketWorkload::pubsub)
                            .on("liberty", StartMode.ARCHIVED)
                            .beside("nats jnats redis artemis rabbitmq")
                            .takes("rounds seconds warm-up bytes window streams ways counting"),
                    WorkloadSpec.of("fanout", SocketWorkload::fanout)
                            .on("liberty", StartMode.ARCHIVED)
                            .beside("nats jnats redis artemis rabbitmq")
                            .takes("rounds seconds warm-up bytes window streams ways"),
                    WorkloadSpec.of("slow-subscriber", SlowWorkload::new)
                            .on("liberty", StartMode.BRIEF)
                            .takes("rounds messages rate deaf"),
                    WorkloadSpec.of("queue", QueueWorkload::new)
                            .on("liberty", StartMode.ARCHIVED)
                            .beside("artemis nats rabbitmq")
                            .takes("rounds seconds warm-up ways http bytes in-flight"),
                    WorkloadSpec.of("replicated-queue", ReplicatedQueueWorkload::new)
                            .on("liberty", StartMode.BRIEF)
                            .beside("nats rabbitmq")
                            .takes("rounds seconds warm-up ways bytes in-flight port witness"),
                    WorkloadSpec.of("stream", StreamWorkload::new)
                            .on("liberty", StartMode.ARCHIVED)
                            .beside("kafka nats rabbitmq")
                            .takes("rounds seconds warm-up parts bytes in-flight messages")
                            .takes("ways retained retained-bytes port"),
                    WorkloadSpec.of("jms", JmsWorkload::new)
                            .on("liberty", StartMode.BRIEF)
                            .beside("liberty-engine artemis")
                            .takes("rounds seconds warm-up parts senders concurrency bytes depth")
                            .takes("database port mpreg.*"),
                    WorkloadSpec.of("overload", OverloadWorkload::new)
                            .takes("on way rounds seconds times bytes depth"),
                    WorkloadSpec.of("rpc", CallWorkload::new)
                            .on("liberty", StartMode.ARCHIVED)
                            .beside("nats vertx rabbitmq")
                            .takes("rounds seconds warm-up bytes callers calls streams ways"),
                    WorkloadSpec.of("federation", FederationWorkload::new)
                            .on("liberty", StartMode.BRIEF)
                            .beside("nats rabbitmq")
                            .takes("rounds seconds warmup nodes subscribers messages")
                            .takes("bytes samples window over port mpreg.*"),
                    WorkloadSpec.of("sessions", SessionsWorkload::new)
                            .onlyOn("liberty", StartMode.BRIEF)
                            .beside("hazelcast")
                            .takes(
                                    "rounds seconds warm-up nodes connections sessions port mpreg.*"),
                    WorkloadSpec.of("router", root -> new RouterWorkload())
                            .takes("rounds patterns words topics"),
                    WorkloadSpec.of("footprint", FootprintWorkload::new)
                            .on("liberty", StartMode.STANDARD)
                            .takes("rounds clients subscriptions classes"),
                    WorkloadSpec.of("kill", KillWorkload::new)
                            .on("liberty", StartMode.BRIEF)
                            .takes("rounds seed"),
                    WorkloadSpec.of("ledger", LedgerWorkload::new)
                            .on("mixed", StartMode.BRIEF)
                            .takes("rounds faults weekend edition seed nodes ear port mpreg.*")
                            .takes("witness database-faults from"),
                    WorkloadSpec.of("transaction-kill", LedgerWorkload::kills)
                            .on("liberty", StartMode.BRIEF)
                            .takes("rounds database seed port mpreg.*"),
                    WorkloadSpec.of("transaction-rollback", RollbackWorkload::new)
                            .on("liberty", StartMode.BRIEF)
                            .takes("transactions database port mpreg.*"),
                    WorkloadSpec.of("jms-kill", JmsKillWorkload::new)
                            .on("mixed", StartMode.BRIEF)
                            .takes("rounds wipe nodes witness ear port mpreg.*"),
                    WorkloadSpec.of("restart", RestartWorkload::new)
                            .on("liberty", StartMode.BRIEF)
                            .takes("rounds seed"),
                    WorkloadSpec.of("federation-cuts", CutsWorkload::new)
                            .on("mixed", StartMode.BRIEF)
                            .takes("cuts rate seed port mpreg.*"),
                    WorkloadSpec.of("cluster-faults", ClusterFaultsWorkload::new)
                            .on("mixed", StartMode.BRIEF)
                            .takes("rounds faults sleep timed seed port"),
                    WorkloadSpec.of("replicated-kill", ReplicatedKillWorkload::new)
                            .on("mixed", StartMode.BRIEF)
                            .takes("rounds cuts restarts rate timed seed port witness"),
                    WorkloadSpec.of("backup", BackupWorkload::new)
                            .on("liberty", StartMode.ARCHIVED)
                            .takes("messages bytes rounds nodes port mpreg.*"),
                    WorkloadSpec.of("faults", FaultsWorkload::new)
                            .on("mixed", StartMode.BRIEF)
                            .takes("from restarts rounds faults sleep seed rate link delay")
                            .takes("witness database-faults")
                            .takes("nodes ear port mpreg.*"),
                    WorkloadSpec.of("sagas", SagasWorkload::new)
                            .on("mixed", StartMode.BRIEF)
                            .takes(
                                    "sagas rounds faults replicated seed nodes witness ear port mpreg.*"),
                    WorkloadSpec.of("scenarios", ScenariosWorkload::new)
                            .on("mixed", StartMode.BRIEF)
                            .takes("only nodes ear port mpreg.*"),
                    WorkloadSpec.of("upgrade", UpgradeWorkload::new)
                            .on("mixed", StartMode.BRIEF)
                            .takes("from ways nodes ear port mpreg.*"),
                    WorkloadSpec.of("replay-seam", root -> new SeamWorkload())
                            .takes("messages resubscriptions"),
                    WorkloadSpec.of("redeploy", RedeployWorkload::new)
                            .on("liberty", StartMode.BRIEF)
                            .takes("times"),
                    WorkloadSpec.of("fuzz", FuzzWorkload::new)
                            .on("liberty", StartMode.BRIEF)
                            .takes("frames warm-up connections seed"));

    private Workloads() {}

    /** Returns the workload of a name, or refuses the name. */
    public static WorkloadSpec named(String name) {
        return ALL.stream()
                .filter(spec -> spec.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new UsageException("unknown workload '" + name + "'"));
    }

    static String names() {
        return ALL.stream().map(WorkloadSpec::name).collect(Collectors.joining(", "));
    }
}
