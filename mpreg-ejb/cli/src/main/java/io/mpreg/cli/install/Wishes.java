package io.mpreg.cli.install;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of an installation. A part that the server has already is upgraded without its
 * option.
 */
final class Wishes {
    @Option(names = "--jms", description = "Makes MPREG the default provider of Jakarta Messaging.")
    boolean jms;

    @Option(
            names = "--beside",
            description = "With --jms: the server's own broker stays, and stays the default.")
    boolean beside;

    @Option(
            names = "--sessions",
            description = "Keeps the HTTP sessions of all applications in MPREG (Open Liberty).")
    boolean sessions;

    @Option(
            names = "--tune",
            description =
                    "Also changes settings that all applications share: Liberty's write timeout for faster clients, or WildFly's largest request.")
    boolean tune;

    @Option(
            names = "--health",
            negatable = true,
            description =
                    "Whether Open Liberty gets mpHealth, which hides /health of an application at /. Default: as at the last installation, or yes.")
    @Nullable Boolean health;
}
