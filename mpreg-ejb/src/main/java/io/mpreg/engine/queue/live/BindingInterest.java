package io.mpreg.engine.queue.live;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.Reach;
import java.util.List;
import java.util.Optional;

/** One pattern of a queue's binding, as registered in the router. */
public record BindingInterest(
        String queue,
        String pattern,
        int priority,
        int weight,
        boolean enabled,
        Optional<Guarantee> guarantee,
        boolean all,
        Reach reach)
        implements Interest {

    /** Creates the interest for one pattern of a binding. */
    public static BindingInterest of(QueueBinding binding, String pattern, Reach reach) {
        return new BindingInterest(
                binding.queue(),
                pattern,
                binding.priority(),
                binding.weight(),
                binding.enabled(),
                binding.guarantee(),
                binding.all(),
                reach);
    }

    @Override
    public InterestKind kind() {
        return InterestKind.QUEUE_BINDING;
    }

    @Override
    public String id() {
        return queue;
    }

    @Override
    public Optional<Guarantee> guaranteeForAll() {
        return all ? guarantee.or(() -> Optional.of(Guarantee.AT_LEAST_ONCE)) : Optional.empty();
    }

    @Override
    public Optional<String> disabled() {
        return enabled ? Optional.empty() : Optional.of("the binding is disabled");
    }

    QueueBinding stored() {
        return new QueueBinding(queue, List.of(pattern), priority, weight, enabled, guarantee, all);
    }
}
