package scheduler0mock

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
)

// connection knows whether any of a handler's response has left the buffers of net/http.
type connection struct {
	*net.TCPConn
	hasResponded atomic.Bool
}

func (c *connection) Write(content []byte) (int, error) {
	if isInterim := bytes.HasPrefix(content, []byte("HTTP/1.1 1")); !isInterim {
		c.hasResponded.Store(true)
	}
	return c.TCPConn.Write(content)
}

// respondWithError sends a 500 in place of a response that is still buffered. A ResponseWriter cannot take one back.
func (c *connection) respondWithError(header http.Header, text string) {
	if c.hasResponded.Load() {
		return
	}
	header.Set("Content-Type", "text/plain; charset=utf-8")
	response := http.Response{
		StatusCode: http.StatusInternalServerError, ProtoMajor: 1, ProtoMinor: 1, Header: header, Close: true,
		Body: io.NopCloser(strings.NewReader(text)), ContentLength: int64(len(text)),
	}
	_ = response.Write(c) // The webhook fails without a response too.
	_ = c.CloseWrite()
}

type connectionListener struct{ net.Listener }

func (l connectionListener) Accept() (net.Conn, error) {
	accepted, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &connection{TCPConn: accepted.(*net.TCPConn)}, nil
}

type connectionKey struct{}

func withConnection(parent context.Context, accepted net.Conn) context.Context {
	return context.WithValue(parent, connectionKey{}, accepted)
}

func connectionOf(request *http.Request) *connection {
	return request.Context().Value(connectionKey{}).(*connection)
}
