package io.mpreg.api.spi;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.schedule.ScheduleSpec;
import java.util.List;

/**
 * A client of schedules that also tells its node what else an application declares, so that no
 * import of definitions prunes that. Applications do not use it.
 *
 * @since 0.3
 */
public interface ApplicationDeclarer {

    /**
     * Works like {@link io.mpreg.api.schedule.ScheduleClient#declare}.
     *
     * @param definitions each as {@code queue NAME}, {@code binding QUEUE PATTERN} or {@code region
     *     NAME}, and one as {@code functions JSON}; they replace the application's earlier ones
     */
    List<String> declare(String application, List<ScheduleSpec> specs, List<String> definitions);

    /**
     * States that an instance of an application runs behind this client, with these durable
     * receivers and no others.
     *
     * @param receivers each as {@code name NAME}, {@code group QUEUE GROUP} or {@code function
     *     NAME}
     * @return the action for the instance's stop; over a connection, the statement lasts until that
     *     closes
     * @since 0.5
     */
    default Runnable declareReceivers(String application, List<String> receivers) {
        throw MpregRequestException.field("receivers", "this client cannot declare them");
    }
}
