package io.mpreg.engine.registry.spi;

/**
 * A kind of definition, such as queues.
 *
 * @param name its name in the journal and between nodes
 * @param merger the rule for two definitions of one key that were made apart
 */
public record DefinitionKind(String name, Merger merger) {
    /** Creates a kind in which the registry's definition wins against an imported one. */
    public static DefinitionKind of(String name) {
        return new DefinitionKind(name, (present, arriving) -> present.value());
    }

    /** The rule of an import. */
    @FunctionalInterface
    public interface Merger {
        /**
         * Returns the content that stands for both. Merging its result with {@code arriving} again
         * must change nothing.
         */
        byte[] merge(Definition present, Definition arriving);
    }
}
