package io.mpreg.cli.command;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.Row;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code call}. */
@CommandLine.Command(name = "call", description = "Calls a function and prints its value.")
public final class CallCommand extends BaseCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "FUNCTION")
    String function = "";

    @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = PayloadSource.ARGUMENT)
    List<String> arguments = new ArrayList<>();

    @Option(names = "--kwarg", paramLabel = "NAME=VALUE", description = "A named argument.")
    Map<String, String> named = new LinkedHashMap<>();

    @Option(names = "--cluster", description = "The cluster that runs the function.")
    @Nullable String cluster;

    @Mixin CarriedOption carried = new CarriedOption();

    public CallCommand(Connector connector) {
        super(connector);
    }

    @Override
    public void run() {
        Command command =
                Command.of("call", function, arguments.stream().map(this::value).toArray());
        for (Map.Entry<String, String> argument : named.entrySet()) {
            command = command.kwarg(argument.getKey(), value(argument.getValue()));
        }
        RpcResult result =
                client().rpc()
                        .execute(
                                RpcRequest.of(
                                                cluster == null
                                                        ? command
                                                        : command.targetCluster(cluster))
                                        .headers(new Headers(carried.headers()))
                                        .timeout(connector.timeout()));
        Payload value = result.result(command.name()).payload();
        terminal.result(
                Row.of(
                        "requestId",
                        result.requestId(),
                        "correlationId",
                        result.correlationId(),
                        "result",
                        Payloads.json(value)),
                Payloads.text(value));
    }

    private Payload value(String argument) {
        return argument.equals("-") && terminal.edition().has(EditionOption.DASH_STREAMS)
                ? new PayloadSource().whole(terminal, argument)
                : Payloads.parse(argument);
    }
}
