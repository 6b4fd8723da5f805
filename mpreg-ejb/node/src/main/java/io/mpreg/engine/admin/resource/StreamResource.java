package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.wire.Fields;
import io.mpreg.wire.queue.StreamForms;
import java.util.Optional;

/** The figures, retained messages and consumer groups of a stream. */
final class StreamResource {
    private StreamResource() {}

    /** Returns the fields that a stream adds to its row in the list of queues. */
    static Row figures(StreamInfo stream) {
        return new Row()
                .with("firstOffset", stream.firstOffset())
                .with("nextOffset", stream.nextOffset())
                .with("retainedBytes", stream.bytes())
                .with(
                        "lag",
                        stream.groups().stream().mapToLong(StreamInfo.Group::lag).max().orElse(0));
    }

    /** Returns the fields that a stream adds to the details of its queue. */
    static Row details(StreamInfo stream) {
        return new Row().withFrom(StreamForms.INFO.json(stream), "groups", "damagedFiles");
    }

    static Row read(Inquiry in) {
        StreamPage page = in.perform(StreamForms.READ.name(), request -> page(in, request));
        MessageResource.Items items = new MessageResource.Items(in);
        long next = page.next();
        for (StreamMessage message : page.messages()) {
            if (!items.add(row(in, message))) {
                next = message.offset();
                break;
            }
        }
        long end =
                in.queues().gauges(in.text("queue")).stream()
                        .map(stream -> stream.info().nextOffset())
                        .orElse(next);
        return items.page(next < end ? Optional.of(Long.toString(next)) : Optional.empty())
                .with("next", next)
                .with("adjusted", page.adjusted());
    }

    private static StreamPage page(Inquiry in, Fields request) {
        QueueClient queues = in.client().queues();
        String queue = request.text("queue");
        int limit = Paging.limit(in, Paging.SIZE);
        return request.has("pattern")
                ? queues.read(queue, start(request), limit, request.text("pattern"))
                : queues.read(queue, start(request), limit);
    }

    /* Later pages repeat the parameters of the first one, so the cursor takes precedence. */
    private static StreamPosition start(Fields request) {
        if (request.has("offset") && request.has("time")) {
            throw MpregRequestException.field("time", "give either it or offset");
        }
        if (request.has("cursor")) {
            if (!request.text("cursor").matches("\\d{1,18}")) {
                throw MpregRequestException.field(
                        "cursor", "it is not from this list; start without it");
            }
            return StreamPosition.offset(Long.parseLong(request.text("cursor")));
        }
        if (request.has("offset")) {
            return StreamPosition.offset(request.whole("offset"));
        }
        return request.has("time")
                ? StreamPosition.time(request.instant("time"))
                : StreamPosition.FIRST;
    }

    private static Row row(Inquiry in, StreamMessage message) {
        return PayloadView.addTo(
                new Row()
                        .with("offset", message.offset())
                        .with("messageId", message.messageId().toString())
                        .with("topic", message.topic())
                        .with("headers", message.headers().values())
                        .with("sentAt", message.timestamp()),
                in,
                message.payload());
    }

    static Row seek(Inquiry in) {
        QueueClient queues = in.client().queues();
        return in.perform(
                StreamForms.SEEK,
                seek -> {
                    boolean created =
                            in.permissions().seesQueue(seek.queue())
                                    && queues.info(seek.queue()).flatMap(QueueInfo::stream).stream()
                                            .flatMap(stream -> stream.groups().stream())
                                            .noneMatch(group -> group.group().equals(seek.group()));
                    Row start =
                            Row.of(
                                    StreamForms.SEEK
                                            .reply()
                                            .json(
                                                    queues.seek(
                                                            seek.queue(),
                                                            seek.group(),
                                                            seek.from())));
                    return created ? start.with("newGroup", true) : start;
                });
    }

    static Row deleteGroup(Inquiry in) {
        return in.reply(
                StreamForms.DELETE_GROUP,
                name -> {
                    if (!in.client().queues().deleteGroup(name.queue(), name.group())) {
                        throw MpregRequestException.notFound("group", name.group());
                    }
                    return true;
                });
    }
}
