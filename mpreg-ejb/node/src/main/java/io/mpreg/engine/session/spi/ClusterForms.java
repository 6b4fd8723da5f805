package io.mpreg.engine.session.spi;

import static io.mpreg.wire.form.FieldTypes.TEXT;

import io.mpreg.engine.registry.spi.PairNode;
import io.mpreg.engine.registry.spi.RegistryStatus;
import io.mpreg.engine.session.spi.ClusterAdministration.Forget;
import io.mpreg.engine.session.spi.ClusterAdministration.Forgotten;
import io.mpreg.engine.session.spi.ClusterAdministration.Recover;
import io.mpreg.engine.session.spi.ClusterAdministration.Recovered;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The operations that show and repair the cluster. The Java client has none of them. */
public final class ClusterForms {

    /**
     * The name under which the action {@code transport} allows to drain a node. Only REST has it.
     */
    public static final String DRAIN = "cluster.drain";

    /** The members in this node's view. */
    public record Members(String cluster, List<ListedMember> members) {}

    /** A member. A node without a cluster lacks the optional components. */
    public record ListedMember(
            String node,
            String cluster,
            String version,
            String state,
            boolean self,
            Optional<String> incarnation,
            Optional<String> url,
            OptionalLong catalogVersion,
            OptionalLong clockOffset) {}

    /** A function, queue, region or interest of a member. Only functions have a version. */
    public record Holding(
            String kind, String name, String node, String cluster, Optional<String> version) {}

    public static final Operation<Nothing, Members> MEMBERS =
            Operation.of("cluster.members", Nothing.FORM, Form.of(Members.class));

    public static final Operation<String, List<Holding>> CATALOG =
            Operation.of(
                    "cluster.catalog",
                    TEXT.orElse("").in("kind"),
                    Form.of(Holding.class).list().in("entries"));

    public static final Operation<Nothing, RegistryStatus> REGISTRY =
            Operation.of(
                    "cluster.registry",
                    Nothing.FORM,
                    Form.builder(RegistryStatus.class)
                            .rename("id", "registry")
                            .omitPreset("obstacle")
                            .as(
                                    "takeover",
                                    Form.builder(PairNode.class)
                                            .omitPreset("reason")
                                            .build()
                                            .list())
                            .omitPreset("takeover")
                            .build());

    public static final Operation<Forget, Forgotten> FORGET =
            Operation.of(
                    "cluster.forget",
                    Form.builder(Forget.class)
                            .as("node", TEXT.convert(String::strip, node -> node))
                            .build(),
                    Form.builder(Forgotten.class).omitPreset("warnings").build());

    public static final Operation<Recover, Recovered> RECOVER =
            Operation.of(
                    "cluster.recover",
                    Form.of(Recover.class),
                    Form.builder(Recovered.class).omitPreset("warnings").build());

    private ClusterForms() {}
}
