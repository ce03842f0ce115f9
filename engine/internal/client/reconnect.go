package client

import (
	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/trace"
)

// reconnectDelay is the first back-off of gRPC. Real clients wait longer after each further refusal.
const reconnectDelay trace.Time = 1_000_000

// keepUndelivered is called before a reset closes a connection. It keeps open the operations that the crashed server
// cannot have read, so that no write is ever carried out twice.
func (c *Client) keepUndelivered(reset *netsim.Message) {
	for i := range c.open {
		o := &c.open[i]
		if o.Reconnect == nil || o.Server != reset.From {
			continue
		}
		followsRefused := reset.Call != 0 && o.call > reset.Call
		switch {
		case o.call == reset.Call:
			o.refused = true
			c.rpc.Detach(o.call)
			c.Process.Arm(proc.Timer{Kind: reconnectTimer, Arg: o.call}, c.Process.Local()+reconnectDelay)
		case o.sentAt >= reset.SentAt || followsRefused: // The request will get a refusal or an answer of its own.
			c.rpc.Detach(o.call)
		}
	}
}

func (c *Client) reconnect(call uint64) {
	o := &c.open[c.find(call)]
	o.Server, o.sentAt, o.refused = o.Reconnect(), c.Process.Now(), false
	c.rpc.Resend(call, o.Server)
}
