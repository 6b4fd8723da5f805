package io.mpreg.engine.admin.inquiry;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.Form;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The parts of REST requests that run on other members. A member checks the forwarded caller
 * against its own rules.
 *
 * <p><b>Threads.</b> Thread-safe once {@link #serve} was called. Steps may block.
 */
public final class MemberSteps {
    private record ForwardedStep(String step, Caller caller, Map<String, Object> fields) {}

    private static final MemberQuestion<ForwardedStep, Fields> PART =
            MemberQuestion.of(
                    FrameType.ADMIN_INQUIRY, BodyCodec.of(ForwardedStep.class), BodyCodec.FIELDS);

    /** The question to the one member that can answer, which is worth a longer wait. */
    private static final MemberQuestion<ForwardedStep, Fields> WHOLE =
            PART.within(Duration.ofSeconds(30));

    private final LocalNode node;
    private final Questions questions;
    private final Map<String, Function<Inquiry, CompletableFuture<Fields>>> byName =
            new HashMap<>();

    public MemberSteps(LocalNode node) {
        this.node = node;
        this.questions = Questions.of(node.cluster(), node.info().node());
    }

    /**
     * Declares a step.
     *
     * @param name its label between members
     * @param answer the encoding of its result between members
     */
    public <A> Step<A> add(String name, FieldType<A> answer, Function<Inquiry, A> handler) {
        Step<A> step = new Step<>(name, answer.in("answer"), handler);
        declare(name, in -> CompletableFuture.completedFuture(step.answer(in)));
        return step;
    }

    /**
     * Declares a step that does not block.
     *
     * @return the function that runs it on a member, which may be this node
     */
    public BiFunction<Member, Inquiry, CompletableFuture<Fields>> addLater(
            String name, Function<Inquiry, CompletableFuture<Fields>> handler) {
        declare(name, handler);
        return (member, in) ->
                member.node().equals(in.nodeId())
                        ? CompletableFuture.completedFuture(in).thenCompose(handler)
                        : questions.ask(
                                member,
                                WHOLE,
                                new ForwardedStep(name, in.caller(), Row.of(in.given().fields())));
    }

    /** Returns the member with an id, which may be this node. */
    public Optional<Member> member(String id) {
        return id.equals(node.info().node())
                ? Optional.of(questions.self())
                : node.cluster().flatMap(cluster -> cluster.member(id));
    }

    private void declare(String name, Function<Inquiry, CompletableFuture<Fields>> handler) {
        if (byName.putIfAbsent(name, handler) != null) {
            throw new IllegalStateException("the step '" + name + "' is declared twice");
        }
    }

    /** Answers other members from now on. */
    public void serve(Executor workers) {
        questions.answerLater(PART, workers, (from, asked) -> answer(asked));
    }

    private CompletableFuture<Fields> answer(ForwardedStep asked) {
        Function<Inquiry, CompletableFuture<Fields>> step = byName.get(asked.step);
        if (step == null) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "node '"
                            + node.info().node()
                            + "' does not know '"
                            + asked.step
                            + "'; upgrade it");
        }
        return step.apply(new Inquiry(node, asked.caller, asked.fields));
    }

    /** A function of a request that can run on any member. On this node it is simply called. */
    public final class Step<A> {
        private final String name;
        private final Form<A> answer;
        private final Function<Inquiry, A> handler;

        private Step(String name, Form<A> answer, Function<Inquiry, A> handler) {
            this.name = name;
            this.answer = answer;
            this.handler = handler;
        }

        /** Runs the step on one member. */
        public A at(String member, Inquiry in) {
            if (member.equals(in.nodeId())) {
                return handler.apply(in);
            }
            Member other =
                    member(member)
                            .orElseThrow(() -> MpregRequestException.notFound("node", member));
            return answer.read(in.await(questions.ask(other, WHOLE, forwarded(in))));
        }

        /**
         * Runs the step on all members. Only this node's error fails the request. A node that has
         * left the view is not silent here, because {@code /nodes} and the alerts show it.
         */
        public MemberAnswers<A> everywhere(Inquiry in) {
            A own = handler.apply(in);
            List<String> view =
                    node.cluster().map(Cluster::members).orElse(List.of()).stream()
                            .map(Member::node)
                            .toList();
            MemberAnswers<Fields> others = in.await(questions.askOthers(PART, forwarded(in)));
            Map<String, A> read = new LinkedHashMap<>();
            others.byNode().forEach((member, fields) -> read.put(member, answer.read(fields)));
            return new MemberAnswers<>(
                            read, others.silent().stream().filter(view::contains).toList())
                    .with(in.nodeId(), own);
        }

        private ForwardedStep forwarded(Inquiry in) {
            return new ForwardedStep(name, in.caller(), Row.of(in.given().fields()));
        }

        private Fields answer(Inquiry in) {
            return new Fields(answer.json(handler.apply(in)));
        }
    }
}
