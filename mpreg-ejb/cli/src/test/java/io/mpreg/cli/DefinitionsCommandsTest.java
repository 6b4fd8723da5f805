package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DefinitionsCommandsTest extends ScriptedNode {

    private static final String CREATION =
            "{'action':'CREATE','kind':'queue','name':'new','settings':['maxRetries: 5'],'destroys':false}";
    private static final String REMOVAL =
            "{'action':'REMOVE','kind':'queue','name':'old','settings':[],'destroys':true,'loss':'its 12 messages are lost'}";

    private String file;

    @BeforeEach
    void writeFile() throws IOException {
        file = Files.writeString(home.resolve("mpreg.json"), "{}").toString();
    }

    private static String plan(String... changes) {
        return "{'changes':[" + String.join(",", changes) + "],'kept':[],'unlisted':0,'plan':'P'}";
    }

    @Test
    void anExportIsTheFileItself() throws IOException {
        replies.add("{'file':'{\\n  \\u0022\\u2028\\u0022\\n}\\n'}");
        replies.add("{'file':'{}\\n'}");

        assertThat(run("definitions", "export", "--json").out()).isEqualTo("{\n  \"\u2028\"\n}");
        run("definitions", "export", file, "--only", "queues");

        assertThat(Files.readString(Path.of(file))).isEqualTo("{}\n");
        assertThat(requests.get(1)).contains("/definitions?sections=queues");
    }

    @Test
    void theExitCodeOfADiffTellsDifferencesFromARefusal() {
        replies.add(plan());
        replies.add(plan(CREATION));
        replies.add(
                "{'code':'MPREG-1400','detail':'x','details':{'problems':[{'line':3,'code':'MPREG-1400','message':'wrong'}]}}");

        assertThat(run("definitions", "diff", file))
                .isEqualTo(new Result(0, "No differences.", ""));
        Result different = run("definitions", "diff", file);
        Result refused = run("definitions", "diff", file);

        assertThat(different.exit()).isEqualTo(4);
        assertThat(different.out().lines())
                .containsExactly("create queue new (maxRetries: 5)", "1 difference.");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).startsWith(file + ":3: wrong").endsWith("has 1 problem");
        assertThat(run("definitions", "diff", file + ".missing").exit()).isEqualTo(2);
    }

    @Test
    void anImportThatDestroysAsksAndSendsThePlanThatWasShown() {
        replies.add(plan(CREATION, REMOVAL));
        input = "n\n";
        Result declined = run("definitions", "import", file, "--prune");

        assertThat(declined.exit()).isEqualTo(1);
        assertThat(declined.err()).startsWith("remove queue old: its 12 messages are lost");
        assertThat(requests).singleElement().asString().contains("prune=true&dryRun=true");

        replies.add(plan(CREATION, REMOVAL));
        replies.add(plan(CREATION, REMOVAL));
        input = "y\n";
        assertThat(run("definitions", "import", file, "--prune").out()).endsWith("Made 2 changes.");
        assertThat(requests.get(2)).contains("import?prune=true&plan=P {\"base64\":\"e30=\"}");
    }

    @Test
    void anImportThatStopsListsWhatItHasApplied() {
        replies.add(plan(CREATION));
        replies.add(
                "{'code':'MPREG-1429','detail':'stopped','details':{'applied':["
                        + CREATION
                        + "]}}");

        assertThat(run("definitions", "import", file))
                .isEqualTo(
                        new Result(1, "create queue new (maxRetries: 5)", "MPREG-1429: stopped"));
    }
}
