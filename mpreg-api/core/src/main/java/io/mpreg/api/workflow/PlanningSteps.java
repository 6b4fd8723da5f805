package io.mpreg.api.workflow;

import io.mpreg.wire.rpc.StagePlan;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * The ways to end a {@link Flow} with a planning step, which follows all its other steps and
 * returns the next {@link Stage}. The result of a skipped step reaches it as null. Its last
 * argument or all of them can be results; {@link Input#of} makes a constant among those.
 *
 * @since 0.6
 */
public abstract sealed class PlanningSteps permits Flow {

    PlanningSteps() {}

    abstract Stage plan(String kind, Serializable method, @Nullable Input<?>... inputs);

    /** Adds a planning step that continues the saga: a later refusal undoes this stage too. */
    public final Stage then(Methods.Function0<Stage> method) {
        return plan(StagePlan.THEN, method);
    }

    /** Works like {@link #then(Methods.Function0)}, with arguments. */
    public final <A> Stage then(Methods.Function1<A, Stage> method, A a) {
        return plan(StagePlan.THEN, method, Input.of(a));
    }

    /** Works like {@link #then(Methods.Function0)}, with arguments. */
    public final <A> Stage then(Methods.Function1<A, Stage> method, Input<A> a) {
        return plan(StagePlan.THEN, method, a);
    }

    /** Works like {@link #then(Methods.Function0)}, with arguments. */
    public final <A, B> Stage then(Methods.Function2<A, B, Stage> method, A a, B b) {
        return plan(StagePlan.THEN, method, Input.of(a), Input.of(b));
    }

    /** Works like {@link #then(Methods.Function0)}, with arguments. */
    public final <A, B> Stage then(Methods.Function2<A, B, Stage> method, A a, Input<B> b) {
        return plan(StagePlan.THEN, method, Input.of(a), b);
    }

    /** Works like {@link #then(Methods.Function0)}, with arguments. */
    public final <A, B> Stage then(Methods.Function2<A, B, Stage> method, Input<A> a, Input<B> b) {
        return plan(StagePlan.THEN, method, a, b);
    }

    /** Works like {@link #then(Methods.Function0)}, with arguments. */
    public final <A, B, C> Stage then(Methods.Function3<A, B, C, Stage> method, A a, B b, C c) {
        return plan(StagePlan.THEN, method, Input.of(a), Input.of(b), Input.of(c));
    }

    /** Works like {@link #then(Methods.Function0)}, with arguments. */
    public final <A, B, C> Stage then(
            Methods.Function3<A, B, C, Stage> method, A a, B b, Input<C> c) {
        return plan(StagePlan.THEN, method, Input.of(a), Input.of(b), c);
    }

    /** Works like {@link #then(Methods.Function0)}, with arguments. */
    public final <A, B, C> Stage then(
            Methods.Function3<A, B, C, Stage> method, Input<A> a, Input<B> b, Input<C> c) {
        return plan(StagePlan.THEN, method, a, b, c);
    }

    /** Works like {@link #then(Methods.Function0)}, with arguments. */
    public final <A, B, C, D> Stage then(
            Methods.Function4<A, B, C, D, Stage> method, A a, B b, C c, D d) {
        return plan(StagePlan.THEN, method, Input.of(a), Input.of(b), Input.of(c), Input.of(d));
    }

    /** Works like {@link #then(Methods.Function0)}, with arguments. */
    public final <A, B, C, D> Stage then(
            Methods.Function4<A, B, C, D, Stage> method, A a, B b, C c, Input<D> d) {
        return plan(StagePlan.THEN, method, Input.of(a), Input.of(b), Input.of(c), d);
    }

    /** Works like {@link #then(Methods.Function0)}, with arguments. */
    public final <A, B, C, D> Stage then(
            Methods.Function4<A, B, C, D, Stage> method,
            Input<A> a,
            Input<B> b,
            Input<C> c,
            Input<D> d) {
        return plan(StagePlan.THEN, method, a, b, c, d);
    }

    /**
     * Adds a planning step that begins a new round. Once only sleeps are left before it, the
     * earlier steps are final: nothing undoes them, and they are forgotten.
     */
    public final Stage repeat(Methods.Function0<Stage> method) {
        return plan(StagePlan.REPEAT, method);
    }

    /** Works like {@link #repeat(Methods.Function0)}, with arguments. */
    public final <A> Stage repeat(Methods.Function1<A, Stage> method, A a) {
        return plan(StagePlan.REPEAT, method, Input.of(a));
    }

    /** Works like {@link #repeat(Methods.Function0)}, with arguments. */
    public final <A> Stage repeat(Methods.Function1<A, Stage> method, Input<A> a) {
        return plan(StagePlan.REPEAT, method, a);
    }

    /** Works like {@link #repeat(Methods.Function0)}, with arguments. */
    public final <A, B> Stage repeat(Methods.Function2<A, B, Stage> method, A a, B b) {
        return plan(StagePlan.REPEAT, method, Input.of(a), Input.of(b));
    }

    /** Works like {@link #repeat(Methods.Function0)}, with arguments. */
    public final <A, B> Stage repeat(Methods.Function2<A, B, Stage> method, A a, Input<B> b) {
        return plan(StagePlan.REPEAT, method, Input.of(a), b);
    }

    /** Works like {@link #repeat(Methods.Function0)}, with arguments. */
    public final <A, B> Stage repeat(
            Methods.Function2<A, B, Stage> method, Input<A> a, Input<B> b) {
        return plan(StagePlan.REPEAT, method, a, b);
    }

    /** Works like {@link #repeat(Methods.Function0)}, with arguments. */
    public final <A, B, C> Stage repeat(Methods.Function3<A, B, C, Stage> method, A a, B b, C c) {
        return plan(StagePlan.REPEAT, method, Input.of(a), Input.of(b), Input.of(c));
    }

    /** Works like {@link #repeat(Methods.Function0)}, with arguments. */
    public final <A, B, C> Stage repeat(
            Methods.Function3<A, B, C, Stage> method, A a, B b, Input<C> c) {
        return plan(StagePlan.REPEAT, method, Input.of(a), Input.of(b), c);
    }

    /** Works like {@link #repeat(Methods.Function0)}, with arguments. */
    public final <A, B, C> Stage repeat(
            Methods.Function3<A, B, C, Stage> method, Input<A> a, Input<B> b, Input<C> c) {
        return plan(StagePlan.REPEAT, method, a, b, c);
    }

    /** Works like {@link #repeat(Methods.Function0)}, with arguments. */
    public final <A, B, C, D> Stage repeat(
            Methods.Function4<A, B, C, D, Stage> method, A a, B b, C c, D d) {
        return plan(StagePlan.REPEAT, method, Input.of(a), Input.of(b), Input.of(c), Input.of(d));
    }

    /** Works like {@link #repeat(Methods.Function0)}, with arguments. */
    public final <A, B, C, D> Stage repeat(
            Methods.Function4<A, B, C, D, Stage> method, A a, B b, C c, Input<D> d) {
        return plan(StagePlan.REPEAT, method, Input.of(a), Input.of(b), Input.of(c), d);
    }

    /** Works like {@link #repeat(Methods.Function0)}, with arguments. */
    public final <A, B, C, D> Stage repeat(
            Methods.Function4<A, B, C, D, Stage> method,
            Input<A> a,
            Input<B> b,
            Input<C> c,
            Input<D> d) {
        return plan(StagePlan.REPEAT, method, a, b, c, d);
    }
}
