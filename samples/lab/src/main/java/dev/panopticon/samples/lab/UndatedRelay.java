package dev.panopticon.samples.lab;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Passes connections on to a local server, and renames the header {@code Date}. A source with a
 * simulated clock would otherwise reject the responses as outdated.
 */
public final class UndatedRelay implements AutoCloseable {
  private static final String HEADER = "\r\nDate";

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ServerSocket listener;
  private final URI server;

  /** Starts to listen on a free port. */
  public UndatedRelay(URI server) throws IOException {
    this.server = server;
    this.listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    threads.execute(this::accept);
  }

  /** Returns its own address. */
  public URI uri() {
    return URI.create("http://127.0.0.1:" + listener.getLocalPort());
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        Socket upstream = new Socket(server.getHost(), server.getPort());
        threads.execute(() -> copy(client, upstream));
        threads.execute(() -> copy(upstream, client));
      }
    } catch (IOException closed) {
      // The relay or the server has stopped.
    }
  }

  private static void copy(Socket from, Socket to) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      byte[] buffer = new byte[1 << 16];
      int matched = 0;
      for (int size; (size = from.getInputStream().read(buffer)) > 0; ) {
        for (int i = 0; i < size; i++) {
          matched = buffer[i] == HEADER.charAt(matched) ? matched + 1 : 0;
          if (matched == HEADER.length()) {
            buffer[i] = 'x';
            matched = 0;
          }
        }
        to.getOutputStream().write(buffer, 0, size);
      }
    } catch (IOException closed) {
      // The other direction has ended the connection.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdown();
  }
}
