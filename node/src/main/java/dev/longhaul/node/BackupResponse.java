package dev.longhaul.node;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.DefaultFileRegion;
import io.netty.channel.FileRegion;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;

/** A response whose body is a backup. The body goes from the file to the socket, and needs no heap. */
final class BackupResponse extends DefaultFullHttpResponse {
    private final FileRegion body;
    private long transferred = -1;

    /** @param ended called when the backup has been sent, or the connection has closed */
    BackupResponse(BackupFile file, Runnable ended) {
        super(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        headers().set(HttpHeaderNames.CONTENT_TYPE, "application/octet-stream")
                .set(HttpHeaderNames.CONTENT_LENGTH, file.size()).set(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .set("Longhaul-Index", file.index()).set("Longhaul-Keys", file.keys());
        body = new DefaultFileRegion(file.content(), 0, file.size()) {
            @Override
            protected void deallocate() {
                SnapshotFiles.discard(file.content());
                ended.run();
            }
        };
    }

    /** Sends the response, and then closes the connection. */
    void send(ChannelHandlerContext context) {
        HttpUtil.setKeepAlive(this, false);
        context.write(new DefaultHttpResponse(protocolVersion(), status(), headers()));
        context.write(body);
        context.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT).addListener(ChannelFutureListener.CLOSE);
    }

    /** Whether the client has read nothing since the last call. */
    boolean isStuck() {
        long before = transferred;
        transferred = body.transferred();
        return transferred == before;
    }
}
