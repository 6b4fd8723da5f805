package io.mpreg.wire.replica;

import static io.mpreg.wire.form.FieldTypes.INTEGER;
import static io.mpreg.wire.form.FieldTypes.TEXT;

import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.util.List;
import java.util.Optional;

/** The operations that show and move the replicas of queues. */
public final class ReplicaForms {

    /** The request to move the group of a queue to these nodes. */
    public record Placement(String queue, List<String> nodes, Optional<String> leader) {}

    public static final Form<ReplicaGroup> GROUP =
            Form.builder(ReplicaGroup.class).rename("id", "group").build();

    public static final Operation<Nothing, List<ReplicaGroup>> GROUPS =
            Operation.of("cluster.replicas", Nothing.FORM, GROUP.list().in("groups"));

    public static final Operation<Placement, String> PLACE =
            Operation.of(
                    "cluster.replicas.place",
                    Form.builder(Placement.class).omitPreset("nodes").build(),
                    TEXT.in("group"));

    public static final Operation<String, Integer> REPLACE =
            Operation.of("cluster.replicas.replace", TEXT.in("node"), INTEGER.in("moving"));

    public static final Operation<Nothing, Integer> REBALANCE =
            Operation.of("cluster.replicas.rebalance", Nothing.FORM, INTEGER.in("moving"));

    private ReplicaForms() {}
}
