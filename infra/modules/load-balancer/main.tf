# HTTPS inside the network: GET to `query`, everything else to `command`. What is for operators stays inside.

locals {
  targets = {
    # A command is answered within http.timeout_s; a query much sooner. Streams of events end with the delay, and each
    # page was told at the stream's beginning when to come back.
    command = { port = 8081, drain_s = 30 }
    query   = { port = 8082, drain_s = 15 }
    # The instances of `query` again. A full instance answers event streams with 503, which means "poll instead". A
    # target group of their own keeps these answers out of the error rate that rolls a release back.
    updates = { port = 8082, drain_s = 15 }
  }
}

resource "aws_lb" "this" {
  name                       = var.name
  internal                   = true
  load_balancer_type         = "application"
  subnets                    = var.subnets
  security_groups            = [var.security_group]
  drop_invalid_header_fields = true
  # The header ends with the viewer's address. By default, CloudFront's address would be appended.
  xff_header_processing_mode = "preserve"
  enable_deletion_protection = var.protected
  # Streams send something every 15 seconds. usher keeps idle connections for longer than this, so that none ends
  # under a request.
  idle_timeout = 60
}

resource "aws_lb_target_group" "role" {
  for_each             = local.targets
  name                 = "${var.name}-${each.key}"
  target_type          = "ip"
  vpc_id               = var.network_id
  port                 = each.value.port
  protocol             = "HTTP"
  slow_start           = 30
  deregistration_delay = each.value.drain_s

  # An instance gets requests when it has read the log. It is replaced only after five minutes: servers behind it that
  # fail over make all instances unready at once, and new ones would have to read the log again.
  health_check {
    path                = "/health/ready"
    matcher             = "200"
    interval            = 30
    timeout             = 10
    healthy_threshold   = 2
    unhealthy_threshold = 10
  }
}

resource "aws_lb_listener" "https" {
  load_balancer_arn = aws_lb.this.arn
  port              = 443
  protocol          = "HTTPS"
  ssl_policy        = "ELBSecurityPolicy-TLS13-1-2-2021-06"
  certificate_arn   = var.certificate_arn

  default_action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.role["command"].arn
  }
}

resource "aws_lb_listener_rule" "private" {
  listener_arn = aws_lb_listener.https.arn
  priority     = 10

  condition {
    path_pattern {
      values = ["/metrics", "/health/*"]
    }
  }

  action {
    type = "fixed-response"
    fixed_response {
      content_type = "text/plain"
      message_body = "not found"
      status_code  = "404"
    }
  }
}

resource "aws_lb_listener_rule" "keys_of_passes" {
  listener_arn = aws_lb_listener.https.arn
  priority     = 20

  condition {
    path_pattern {
      values = ["/.well-known/*"]
    }
  }

  action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.role["command"].arn
  }
}

resource "aws_lb_listener_rule" "gate" {
  listener_arn = aws_lb_listener.https.arn
  priority     = 22

  condition {
    path_pattern {
      values = ["/gate/*"]
    }
  }

  action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.role["command"].arn
  }
}

resource "aws_lb_listener_rule" "updates" {
  listener_arn = aws_lb_listener.https.arn
  priority     = 25

  condition {
    path_pattern {
      values = ["/v1/openings/*/updates"]
    }
  }

  condition {
    http_request_method {
      values = ["GET"]
    }
  }

  action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.role["updates"].arn
  }
}

resource "aws_lb_listener_rule" "queries" {
  listener_arn = aws_lb_listener.https.arn
  priority     = 30

  condition {
    http_request_method {
      values = ["GET", "HEAD"]
    }
  }

  action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.role["query"].arn
  }
}
