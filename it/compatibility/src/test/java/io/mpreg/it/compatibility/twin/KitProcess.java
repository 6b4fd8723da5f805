package io.mpreg.it.compatibility.twin;

import io.mpreg.it.compatibility.twin.program.Program;
import io.mpreg.it.compatibility.twin.program.Scene;
import io.mpreg.it.compatibility.twin.scene.CacheScene;
import io.mpreg.it.compatibility.twin.scene.CallScene;
import io.mpreg.it.compatibility.twin.scene.ConsumerScene;
import io.mpreg.it.compatibility.twin.scene.LockScene;
import io.mpreg.it.compatibility.twin.scene.ObserverScene;
import io.mpreg.it.compatibility.twin.scene.PayloadScene;
import io.mpreg.it.compatibility.twin.scene.PullScene;
import io.mpreg.it.compatibility.twin.scene.ReplayScene;
import io.mpreg.it.compatibility.twin.scene.ScheduleScene;
import io.mpreg.it.compatibility.twin.scene.StartupScene;
import io.mpreg.it.compatibility.twin.scene.StreamScene;
import io.mpreg.it.compatibility.twin.scene.TopicScene;
import io.mpreg.it.compatibility.twin.scene.UnknownIdScene;
import io.mpreg.it.compatibility.twin.scene.WorkflowScene;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.ObjectOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The JVM of one side. It runs a program for each line {@code SEED/EDITION} of its input on the kit
 * of its class path, and writes the serialized trace.
 */
final class KitProcess {
    private static final List<Scene> SCENES =
            List.of(
                    new PayloadScene(),
                    new StartupScene(),
                    new ConsumerScene(),
                    new PullScene(),
                    new StreamScene(),
                    new ObserverScene(),
                    new ReplayScene(),
                    new TopicScene(),
                    new ScheduleScene(),
                    new WorkflowScene(),
                    new CacheScene(),
                    new LockScene(),
                    new CallScene(),
                    new UnknownIdScene());

    private KitProcess() {}

    static void main() throws IOException {
        var traces = new ObjectOutputStream(System.out);
        traces.flush();
        System.setOut(System.err);
        // The stack traces of planned failures take time, and help only with chosen programs.
        if (System.getenv("TWIN_PROGRAMS") == null) {
            Logger.getLogger("").setLevel(Level.SEVERE);
        }
        var requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line; (line = requests.readLine()) != null; ) {
            System.err.println("== program " + line);
            String[] words = line.split("/");
            traces.writeObject(new Program(Long.parseLong(words[0]), words[1], SCENES).run());
            traces.reset();
            traces.flush();
        }
        // The transaction manager has threads that do not end.
        System.exit(0);
    }
}
